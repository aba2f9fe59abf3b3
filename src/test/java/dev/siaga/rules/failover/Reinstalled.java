package dev.siaga.rules.failover;

import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.words.City;
import java.util.Optional;

/** What the tests of a city with another database share. */
public final class Reinstalled {
    private Reinstalled() {}

    /** @param system null while Patroni doesn't tell it */
    public static Heartbeat heartbeat(City city, Heartbeat.Role role, String system, long at) {
        return new Heartbeat(
                city, role, 2, 2, Optional.ofNullable(system), 1, new Lsn(at), 1, Given.GRACE, 0, 1, Optional.empty());
    }

    public static String decided(Given given) {
        FailoverDecision decision = given.decision();
        return decision.action() + " " + decision.reason().word();
    }
}
