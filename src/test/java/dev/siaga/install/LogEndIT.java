package dev.siaga.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.Command;
import dev.siaga.lab.Tools;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the samples start Patroni through, {@code log-end.py}, on a real PostgreSQL that is killed; {@code cat} stands where Patroni would read its configuration. */
class LogEndIT {
    private static final String GIVEN = """
            set -eu
            hook=$PWD/config/samples/complete/base/database/log-end.py
            bin=$0
            PATH=$bin:$PATH # as in an image of PostgreSQL
            home=$(mktemp -d)
            trap 'kill -9 $(head -n 1 "$home/data/postmaster.pid" 2>/dev/null) 2>/dev/null || true; rm -rf "$home"' EXIT
            chown postgres "$home"
            as='setpriv --reuid=postgres --regid=postgres --clear-groups'
            mkdir "$home/etc" && echo 'tags: {nofailover: true}' >"$home/etc/10-estate.yml"
            cd "$home"
            $as "$bin/initdb" -N -A trust -D "$home/data" >/dev/null
            $as "$bin/pg_ctl" -D "$home/data" -w -l "$home/data/log" -o "-c listen_addresses= -k $home" start >/dev/null
            start() { cat "$(python3 "$hook" --data "$1" "$home/etc" 2>/dev/null || echo "$home/etc")"/*.yml; }
            """;

    @Test
    void a_killed_database_tells_where_its_log_ended_and_keeps_its_own_configuration() {
        List<String> lines = run("""
                $as "$bin/psql" -h "$home" -qc 'create table t as select generate_series(1, 5000)'
                $as "$bin/psql" -h "$home" -Atc 'select pg_current_wal_flush_lsn()'
                kill -9 "$(head -n 1 data/postmaster.pid)"
                start "$home/data"
                """);

        assertEquals(
                List.of(
                        "tags: {nofailover: true}",
                        "{\"tags\": {\"siaga_log_end\": \"1:%s\"}}".formatted(lines.getFirst())),
                lines.subList(1, lines.size()));
    }

    @Test
    void patroni_starts_as_ever_with_a_running_database_a_closed_one_and_none() {
        List<String> lines = run("""
                start "$home/data"
                $as "$bin/pg_ctl" -D "$home/data" -w stop >/dev/null
                start "$home/data"
                start "$home/nothing"
                """);

        assertEquals(Collections.nCopies(3, "tags: {nofailover: true}"), lines);
    }

    private static List<String> run(String then) {
        return Command.run(List.of(
                        "sh", "-c", GIVEN + then, Tools.installed().postgres().toString()))
                .lines()
                .toList();
    }
}
