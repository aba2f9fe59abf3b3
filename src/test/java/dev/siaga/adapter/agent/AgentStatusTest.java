package dev.siaga.adapter.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.TimelineHistory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentStatusTest {
    /** Timeline 2 begins at 0/3000, and timeline 4 at 1/20. Timeline 3 was abandoned. */
    private static final String HISTORY =
            "1\\t0/3000\\tno recovery target specified\\n\\n2\\t1/20\\tno recovery target specified\\n";

    @Test
    void each_line_of_the_history_file_is_where_the_next_timeline_begins() {
        assertEquals(
                List.of(
                        new TimelineHistory.Beginning(2, 1, new Lsn(0x3000)),
                        new TimelineHistory.Beginning(4, 2, new Lsn((1L << 32) + 0x20))),
                standby(4, 1, true).history());
    }

    @ParameterizedTest
    @CsvSource({
        "1, 12288, false, false",
        "1, 12289, false, true",
        "1, 12289, true, false",
        "3, 1, false, true",
        "4, 99999999999, false, false",
        "0, 12289, false, false"
    })
    void a_standby_has_diverged_if_it_has_replayed_past_the_fork(
            long timeline, long replayed, boolean streaming, boolean diverged) {
        assertEquals(diverged, standby(timeline, replayed, streaming).diverged());
    }

    @Test
    void two_standbys_under_one_name_confirm_no_commit() {
        var followers = DatabaseStatus.followers(List.of(
                new DatabaseStatus.Sender("a", true, true), new DatabaseStatus.Sender("a", true, true),
                new DatabaseStatus.Sender("b", true, true), new DatabaseStatus.Sender("c", true, false)));

        assertEquals(new Followers(Set.of("a", "b", "c"), Set.of("b"), Set.of("a"), Set.of("c")), followers);
    }

    @Test
    void the_last_answer_of_a_database_that_does_not_run_is_not_current() {
        AgentStatus status = parse("""
                {"state": "UNRESPONSIVE", "retryTimeoutMillis": 5000, "clockMillis": 1, "database": {"systemIdentifier": "7", "position": 1}}""");

        assertTrue(status.database().isPresent());
        assertEquals(Optional.empty(), status.running());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"state\": \"NEW\"}",
                "{\"state\": \"RUNNING\", \"retryTimeoutMillis\": -1, \"clockMillis\": 1}"
            })
    void an_answer_that_lacks_something_is_no_answer(String json) {
        assertThrows(MalformedAnswer.class, () -> parse(json));
    }

    private static DatabaseStatus standby(long timeline, long replayed, boolean streaming) {
        return parse("""
                {"state": "RUNNING", "retryTimeoutMillis": 5000, "clockMillis": 1, "database": {
                  "systemIdentifier": "7", "timeline": %d, "position": %d, "history": "%s", "historyTimeline": 4,
                  "standby": {"replayed": %2$d, "streaming": %4$b}}}""".formatted(timeline, replayed, HISTORY, streaming))
                .running()
                .orElseThrow();
    }

    private static AgentStatus parse(String json) {
        return AgentStatus.parse(Fields.parse(json.getBytes(StandardCharsets.UTF_8)));
    }
}
