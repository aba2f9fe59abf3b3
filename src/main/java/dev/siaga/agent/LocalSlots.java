package dev.siaga.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.rules.failover.slots.SlotSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Reports PostgreSQL's replication slots, and does what the operator has decided for the logical ones. */
final class LocalSlots {
    /** Versions before 17 lack some of the columns. */
    private static final String REPORT = """
            SELECT json_build_object(
              'version', current_setting('server_version_num')::int,
              'primary', NOT pg_is_in_recovery(),
              'timeline', CASE WHEN pg_is_in_recovery() THEN (SELECT received_tli FROM pg_stat_wal_receiver WHERE status = 'streaming')
                               ELSE ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint END,
              'position', CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_flush_lsn() - '0/0' END,
              'mode', current_setting('siaga.slots', true),
              'waitsFor', current_setting('synchronized_standby_slots', true),
              'logical', (SELECT json_agg(json_build_object(
                  'name', slot_name, 'database', database, 'confirmed', confirmed_flush_lsn - '0/0',
                  'failover', to_jsonb(s)->'failover', 'synced', to_jsonb(s)->'synced',
                  'invalid', wal_status = 'lost' OR to_jsonb(s)->>'invalidation_reason' IS NOT NULL) ORDER BY slot_name)
                FROM pg_replication_slots s WHERE slot_type = 'logical' AND NOT temporary),
              'streams', (SELECT json_agg(json_build_object('member', application_name, 'slot', slot_name, 'flushed', flush_lsn - '0/0'))
                FROM pg_replication_slots JOIN pg_stat_replication ON pid = active_pid
                WHERE slot_type = 'physical' AND NOT temporary))""";

    /** On a standby these are what it had as a primary. On a primary they are what it had copied as a standby. */
    private static final String INHERITED =
            " FROM pg_replication_slots WHERE failover AND synced <> pg_is_in_recovery()";

    private final Path socket;

    LocalSlots(Path socket) {
        this.socket = socket;
    }

    /** Writes what {@code SlotAnswer} reads. */
    JsonNode report() throws IOException {
        try (LocalSession session = open()) {
            return Fields.tree(session.ask(REPORT).getFirst().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** {@link SlotSettings} admits only the characters of a slot's name, so no other text becomes SQL. */
    void set(SlotSettings settings) throws IOException {
        SlotSettings.Mode mode = settings.mode();
        String copying = switch (mode) {
            case COPY -> "on";
            case RELEASE -> "off";
            case SERVE, NONE -> "DEFAULT";
        };
        String waitsFor =
                mode == SlotSettings.Mode.SERVE ? "'%s'".formatted(String.join(",", settings.waitsFor())) : "DEFAULT";
        try (LocalSession session = open()) {
            session.ask("ALTER SYSTEM SET hot_standby_feedback = " + copying);
            session.ask("ALTER SYSTEM SET sync_replication_slots = " + copying);
            session.ask("ALTER SYSTEM SET synchronized_standby_slots = " + waitsFor);
            session.ask("ALTER SYSTEM SET siaga.slots = "
                    + (mode == SlotSettings.Mode.NONE ? "DEFAULT" : "'%s'".formatted(mode)));
            session.ask("SELECT pg_reload_conf()");
        }
    }

    /** Drops the failover slots of its earlier role, unless that role has changed since the operator's poll. */
    void dropInherited(boolean asPrimary) throws IOException {
        String slots = INHERITED + (asPrimary ? " AND NOT pg_is_in_recovery()" : " AND pg_is_in_recovery()");
        try (LocalSession session = open()) {
            session.ask("SELECT pg_terminate_backend(active_pid, 1000)" + slots
                    + "; SELECT pg_drop_replication_slot(slot_name)" + slots);
        }
    }

    private LocalSession open() throws IOException {
        return new LocalSession(socket, false);
    }
}
