package dev.siaga.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.rules.watch.comparison.MemberFacts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Gathers what the cities are compared by. It is slow, so it has its own sessions, and nothing else waits for it. */
final class Inspection {
    /** The operator's replicas ask at about the same moment, and share one answer. */
    private static final Duration FRESH_FOR = Duration.ofSeconds(5);

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(20);
    private static final Duration FOR_DATABASES = Duration.ofSeconds(8);
    private static final int MOST_DATABASES = 32;
    private static final int RECORDS_DEFAULT_COLLATION = 150_000;

    /** PostgreSQL's answer if the operating system lacks a database's locale. It has no SQLSTATE of its own. */
    private static final String LACKS_LOCALE = "database locale is incompatible with operating system";

    private static final String BRIEFLY = "SET statement_timeout = '5s'; ";

    /** A session in a template would make CREATE DATABASE wait. */
    private static final String SERVER = """
            WITH limits AS (
              SELECT name, setting, pending_restart, boot_val FROM pg_settings WHERE name = ANY ('{%s}'))
            SELECT json_build_object(
              'version', current_setting('server_version_num')::int,
              'limits', (SELECT json_object_agg(name, setting) FROM limits),
              'pendingRestart', (SELECT json_object_agg(s.name, CASE WHEN l.name IS NULL THEN '' ELSE coalesce(
                  (SELECT f.setting FROM pg_file_settings f WHERE lower(f.name) = l.name ORDER BY seqno DESC LIMIT 1), l.boot_val) END)
                FROM pg_settings s LEFT JOIN limits l USING (name) WHERE s.pending_restart),
              'replayPaused', CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() ELSE false END,
              'preloaded', (SELECT json_agg(DISTINCT regexp_replace(btrim(library, ' "'), '^.*/|[.]so$', '', 'g'))
                FROM string_to_table(current_setting('shared_preload_libraries'), ',') library WHERE btrim(library) <> ''),
              'databases', (SELECT json_agg(json_build_object('name', datname) ORDER BY oid)
                FROM pg_database WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2))""".formatted(String.join(",", MemberFacts.LIMITS));

    /** The column of ICU's locale has another name from version 17 on. */
    private static final String DEFAULT_COLLATIONS = """
            SELECT coalesce(json_agg(found), '[]') FROM (
              SELECT DISTINCT datcollversion AS recorded, pg_database_collation_actual_version(oid) AS actual,
                CASE datlocprovider WHEN 'c' THEN 'glibc'
                  ELSE 'ICU ' || coalesce(to_jsonb(d)->>'datlocale', to_jsonb(d)->>'daticulocale') END AS library
              FROM pg_database d WHERE datlocprovider IN ('c', 'i') AND datcollversion IS NOT NULL AND NOT datistemplate) found""";

    /** A standby has the primary's catalogs. So it can tell by itself which files it would need. */
    private static final String DATABASE = """
            WITH lib AS (SELECT setting AS folder FROM pg_config WHERE name = 'PKGLIBDIR'),
            folders AS (
              SELECT replace(entry, '$libdir', folder) || '/' AS folder
              FROM lib, string_to_table('$libdir:' || current_setting('dynamic_library_path'), ':') entry),
            libraries AS (
              SELECT DISTINCT d.refobjid AS extension, regexp_replace(probin, '^[$]libdir/', '') AS file
              FROM pg_depend d JOIN pg_proc p ON p.oid = d.objid
              WHERE d.classid = 'pg_proc'::regclass AND d.refclassid = 'pg_extension'::regclass AND d.deptype = 'e' AND probin IS NOT NULL),
            lacking AS MATERIALIZED (
              SELECT extension FROM libraries WHERE NOT EXISTS (
                SELECT FROM folders, unnest(ARRAY['', '.so']) suffix
                WHERE (pg_stat_file(CASE WHEN file LIKE '/%' THEN '' ELSE folder END || file || suffix, true)).size IS NOT NULL))
            SELECT json_build_object(
              'extensions', (SELECT json_agg(extname) FROM pg_extension),
              'withoutFiles', (SELECT json_agg(extname) FROM pg_extension
                WHERE extname NOT IN (SELECT name FROM pg_available_extensions) OR oid IN (SELECT extension FROM lacking)),
              'collations', (SELECT json_agg(found) FROM (
                SELECT DISTINCT collversion AS recorded, pg_collation_actual_version(oid) AS actual,
                  CASE collprovider WHEN 'c' THEN 'glibc'
                    ELSE 'ICU ' || coalesce(to_jsonb(c)->>'colllocale', to_jsonb(c)->>'colliculocale', collcollate) END AS library
                FROM pg_collation c WHERE collprovider IN ('c', 'i') AND collversion IS NOT NULL
                  AND oid IN (SELECT unnest(indcollation) FROM pg_index)) found))""";

    private static final String MEMBER = """
            SET statement_timeout = '12s';
            COPY (SELECT setting FROM pg_config WHERE name = 'BINDIR') TO PROGRAM '%1$s/check-member.sh';
            SELECT pg_read_file('%1$s/state/member')""";

    private record Answer(ObjectNode facts, long at) {}

    private final Path socket;
    private final String checkMember;
    private final ReentrantLock underWay = new ReentrantLock();
    private final ChangeLog log = new ChangeLog();
    private Optional<Answer> last = Optional.empty();

    /** @param launcher where the database's container has the launcher's folder */
    Inspection(Path socket, String launcher) {
        this.socket = socket;
        this.checkMember = MEMBER.formatted(launcher);
    }

    /** Writes what {@code InspectionAnswer} reads. */
    ObjectNode report() throws IOException, InterruptedException {
        if (!underWay.tryLock(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IOException("PostgreSQL hasn't finished the last inspection");
        }
        try {
            last = last.filter(known -> System.nanoTime() - known.at() < FRESH_FOR.toNanos());
            if (last.isEmpty()) {
                last = Optional.of(new Answer(gather(), System.nanoTime()));
            }
            return last.get().facts();
        } finally {
            underWay.unlock();
        }
    }

    ObjectNode gather() throws IOException {
        ObjectNode facts;
        try (var session = new LocalSession(socket, false)) {
            facts = (ObjectNode) json(session, SERVER);
            if (facts.path("version").asInt() >= RECORDS_DEFAULT_COLLATION) {
                facts.set("collations", json(session, DEFAULT_COLLATIONS));
            }
        }
        long end = System.nanoTime() + FOR_DATABASES.toNanos();
        ArrayNode databases =
                facts.hasNonNull("databases") ? facts.withArray("databases") : facts.putArray("databases");
        facts.put("databaseCount", databases.size());
        while (databases.size() > MOST_DATABASES) {
            databases.remove(MOST_DATABASES);
        }
        for (JsonNode database : databases) {
            if (System.nanoTime() - end < 0) {
                read((ObjectNode) database);
            }
        }
        return facts.put("member", checkMember());
    }

    private void read(ObjectNode database) throws IOException {
        LocalSession session;
        try {
            session = new LocalSession(socket, database.path("name").asText(), false);
        } catch (IOException e) {
            database.put("lacksLocale", LACKS_LOCALE.equals(e.getMessage()));
            return;
        }
        try (session) {
            database.setAll((ObjectNode) json(session, DATABASE));
        } catch (LocalSession.Refused e) {
            log.say("A database can't be inspected: " + e.getMessage());
        }
    }

    /** Only PostgreSQL's own container has its libpq, its password file and its certificates. */
    private String checkMember() throws IOException {
        try (var session = new LocalSession(socket, false)) {
            return session.ask(checkMember).getFirst();
        } catch (LocalSession.Refused e) {
            log.say("The disk and the replication login can't be checked: " + e.getMessage());
            return "";
        }
    }

    private static JsonNode json(LocalSession session, String query) throws IOException {
        return Fields.tree(session.ask(BRIEFLY + query).getFirst().getBytes(StandardCharsets.UTF_8));
    }
}
