package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.wire.DnsCache.State;
import dev.siaga.operator.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DnsConditionTest {
    @Test
    void an_estate_without_host_names_has_no_such_condition() {
        assertEquals(Optional.empty(), condition(State.LITERAL));
    }

    @ParameterizedTest
    @CsvSource({
        "RESOLVED, True, Resolved",
        "PENDING, Unknown, Resolving",
        "STALE, False, DnsFails",
        "UNRESOLVED, False, DnsFails"
    })
    void one_name_decides_it(State state, String status, String reason) {
        Condition condition = condition(state).orElseThrow();

        assertEquals(status, condition.getStatus());
        assertEquals(reason, condition.getReason());
    }

    @Test
    void a_failure_has_the_name_and_the_remedy() {
        assertEquals(
                "DNS fails for quorum.example.org, so Siaga uses the last known addresses: check the cluster's DNS and these records",
                condition(State.STALE).orElseThrow().getMessage());
    }

    private static Optional<Condition> condition(State state) {
        return DnsCondition.of(
                new Conditions(List.of(), 1L), Map.of("10.0.0.1", State.LITERAL, "quorum.example.org", state));
    }
}
