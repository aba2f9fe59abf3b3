package dev.siaga.agent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.wire.Fields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Asks PostgreSQL for what {@code DatabaseStatus} holds. One thread uses it at a time. */
final class DatabaseQuery {
    private static final String STATUS = """
            WITH wal AS (
              SELECT min(substr(name, 9)) FILTER (WHERE name ~ '^[0-9A-F]{24}$') AS oldest,
                     max(name) FILTER (WHERE name ~ '^[0-9A-F]{8}[.]history$') AS history
              FROM pg_ls_dir('pg_wal') name
            ), now AS MATERIALIZED (
              SELECT pg_is_in_recovery() AS recovery, pg_last_wal_replay_lsn() AS replayed, pg_last_wal_receive_lsn() AS received,
                     (SELECT received_tli FROM pg_stat_wal_receiver WHERE status = 'streaming') AS streamed
            )
            SELECT json_build_object(
              'systemIdentifier', (SELECT system_identifier::text FROM pg_control_system()),
              'startedAt', pg_postmaster_start_time(),
              'timeline', CASE WHEN recovery THEN streamed
                               ELSE ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint END,
              'position', CASE WHEN recovery THEN greatest(received, replayed) ELSE pg_current_wal_flush_lsn() END - '0/0',
              'history', pg_read_file('pg_wal/' || history),
              'historyTimeline', ('x' || left(history, 8))::bit(32)::bigint,
              'oldestWal', (('x' || left(oldest, 8))::bit(32)::bigint << 32)
                + ('x' || right(oldest, 8))::bit(32)::bigint * pg_size_bytes(current_setting('wal_segment_size')),
              'synchronousCommit', coalesce(
                (SELECT min(split_part(line, '=', 2)) FROM pg_db_role_setting, unnest(setconfig) line
                 WHERE setrole = 0 AND line ~* '^synchronous_commit=(off|false|no|0|local|remote_write)$'),
                current_setting('synchronous_commit')),
              'slots', (SELECT json_agg(json_build_object('name', slot_name, 'type', slot_type, 'active', active,
                                                          'walStatus', wal_status, 'restart', restart_lsn - '0/0'))
                        FROM pg_replication_slots),
              'pendingRestart', (SELECT json_agg(name) FROM pg_settings WHERE pending_restart),
              'synchronousStandbyNames', current_setting('synchronous_standby_names'),
              'senders', (SELECT json_agg(json_build_object('name', application_name, 'streaming', state = 'streaming',
                                                            'synchronous', sync_state <> 'async'))
                          FROM pg_stat_replication WHERE state IN ('catchup', 'streaming', 'stopping')),
              'consumers', (SELECT json_agg(json_build_object('name', application_name)) FROM pg_stat_activity
                            WHERE backend_type = 'walsender' AND datid IS NOT NULL
                              AND current_setting('server_version_num')::int < 160000), -- ShutdownWatch ends the others
              'standby', CASE WHEN recovery THEN json_build_object(
                'replayed', replayed - '0/0',
                'reportsReceived', received IS NOT NULL,
                'replayPaused', pg_is_wal_replay_paused(),
                'streaming', streamed IS NOT NULL,
                'receiverRuns', EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'walreceiver'
                                        OR backend_type = 'startup' AND wait_event = 'RestoreCommand'),
                'disconnectMarker', CASE WHEN current_setting('primary_conninfo') LIKE '%host=''127.0.0.1''%'
                                         THEN current_setting('siaga.disconnected', true) END,
                'lastCommitMillis', (extract(epoch FROM pg_last_xact_replay_timestamp()) * 1000)::bigint) END)
            FROM wal, now""";

    private final Path socket;
    private final KeptSession session;

    DatabaseQuery(Path socket) {
        this.socket = socket;
        this.session = new KeptSession(socket);
    }

    ObjectNode ask() throws IOException {
        ObjectNode status =
                (ObjectNode) Fields.tree(session.ask(STATUS).getFirst().getBytes(StandardCharsets.UTF_8));
        if (status.path("timeline").isNull()) {
            // SQL tells only the timeline of a standby's last restartpoint, which can be minutes old.
            try (var replication = new LocalSession(socket, true)) {
                status.put(
                        "timeline",
                        Long.parseLong(replication.ask("IDENTIFY_SYSTEM").get(1)));
            } catch (IOException _) {
                // No WAL sender is free. The timeline stays unknown, so the city is no candidate.
            }
        }
        return status;
    }

    void disconnect() {
        session.close();
    }
}
