package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Members.member;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StandbyLeaderTest {
    private static final Member FIRST = member("db-0", Member.Role.REPLICA, 1000, true);
    private static final Member SECOND = member("db-1", Member.Role.REPLICA, 1001, true);

    @Test
    void whoHasMostIsNamedWhereNobodyLeads() {
        assertEquals(Optional.of("db-1"), named(FIRST, SECOND));
    }

    @Test
    void nobodyIsNamedWhereOneLeads() {
        assertEquals(Optional.empty(), named(FIRST, member("db-1", Member.Role.STANDBY_LEADER, 900, true)));
    }

    /** No other member can be ahead of it for Patroni. */
    @Test
    void theOnlyOneThatCouldLeadIsLeftToPatroni() {
        assertEquals(Optional.empty(), named(FIRST, new Member.Silent("db-1", "timed out")));
        assertEquals(Optional.empty(), named(FIRST, member("db-1", Member.Role.REPLICA, 1001, false)));
    }

    private static Optional<String> named(Member... members) {
        Observation observation = new Observation.Observed(
                Given.NOW, List.of(members), Optional.of(Given.settings(Optional.of(JAKARTA))), Duration.ZERO);
        return FailoverDecider.decide(Given.in(BANDUNG).observation(observation).snapshot())
                        instanceof FailoverDecision.ChooseStandbyLeader lead
                ? Optional.of(lead.member())
                : Optional.empty();
    }
}
