package dev.siaga.adapter.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member writes of itself into its Pod. */
class MemberRecordTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'state': 'running', 'role': 'replica', 'replication_state': 'streaming', 'timeline': 3} | streaming | 3",
                "{'state': 'running', 'role': 'replica', 'timeline': 2} | running | 2",
                "{} | '' | 0"
            })
    void whatAMemberWroteOfItself(String text, String state, long timeline) {
        MemberRecord record =
                MemberRecord.in(Map.of("status", text.replace('\'', '"'))).orElseThrow();

        assertEquals(state, record.state());
        assertEquals(timeline, record.timeline().orElse(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{\"timeline\": 0}", "{\"timeline\": 1e400}", "{\"state\": 1}"})
    void aRecordThatBreaksTheProtocolIsNone(String text) {
        assertEquals(Optional.empty(), MemberRecord.in(Map.of("status", text)));
        assertEquals(Optional.empty(), MemberRecord.in(Map.of()));
    }

    /** A Pod whose member leads has the label of a primary. */
    @ParameterizedTest
    @CsvSource({
        "standby_leader, true",
        "replica, true",
        "promoted, false",
        "primary, false",
        "master, false",
        "'', false"
    })
    void whoFollowsByItsRecordHasNoPrimarysLabel(String role, boolean standby) {
        assertEquals(
                standby,
                MemberRecord.standby(Map.of("status", "{\"state\": \"running\", \"role\": \"" + role + "\"}")));
    }
}
