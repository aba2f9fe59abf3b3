package dev.siaga.lab.estate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.sql.SQLException;

/**
 * What a member says of itself at {@code GET /health}, which answers at once also while PostgreSQL starts.
 *
 * @param role primary, standby_leader, replica; or silent when nobody answers
 * @param state Patroni's word for PostgreSQL's state, such as running
 * @param upstream streaming, in archive recovery, or empty when it follows nobody
 * @param position the log position it has written or received, in bytes
 */
public record MemberStatus(String role, String state, String upstream, long timeline, long position) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final MemberStatus SILENT = new MemberStatus("silent", "", "", 0, 0);

    static MemberStatus ask(String ip) {
        try {
            return parse(JSON.readTree(RestQuestion.get(ip, "/health")));
        } catch (IOException silent) {
            return SILENT;
        }
    }

    /** The same in Patroni's words, without Siaga's agent: the lab's judges don't rely on what they judge. */
    static MemberStatus bySql(DatabaseMember member) {
        try {
            return parse(JSON.readTree(Superuser.askBriefly(member, """
                    SELECT json_build_object('state', 'running',
                      'role', CASE WHEN pg_is_in_recovery() THEN '%s' ELSE 'primary' END,
                      'replication_state', coalesce((SELECT status FROM pg_stat_wal_receiver), ''),
                      'timeline', coalesce((SELECT received_tli FROM pg_stat_wal_receiver), (SELECT timeline_id FROM pg_control_checkpoint())),
                      'xlog', json_build_object('location',
                        CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - '0/0'))""".formatted(
                    member.kind() == DatabaseMember.Kind.CLOUDNATIVEPG_LEADER ? "standby_leader" : "replica"))));
        } catch (SQLException | IOException silent) {
            return SILENT;
        }
    }

    static MemberStatus parse(JsonNode answer) {
        var log = answer.path("xlog");
        return new MemberStatus(
                answer.path("role").asText(),
                answer.path("state").asText(),
                answer.path("replication_state").asText(),
                answer.path("timeline").asLong(),
                Math.max(
                        log.path("location").asLong(),
                        log.path("received_location").asLong()));
    }

    public boolean isPrimary() {
        return role.equals("primary") && state.equals("running");
    }

    public boolean isStandbyLeader() {
        return role.equals("standby_leader") && state.equals("running");
    }

    public boolean isStreaming() {
        return state.equals("running") && upstream.equals("streaming");
    }
}
