package dev.siaga.rules.failover;

import dev.siaga.rules.words.City;
import java.util.Optional;

/** What the tests of a city with another database share. */
final class Reinstalled {
    private Reinstalled() {}

    /** @param system null while Patroni doesn't tell it */
    static Beacon beacon(City city, Beacon.Role role, String system, long at) {
        return new Beacon(
                city, role, 2, 2, Optional.ofNullable(system), 1, new Lsn(at), 1, Given.GRACE, 0, 1, Optional.empty());
    }

    static String decided(Given given) {
        FailoverDecision decision = given.decision();
        return decision.action() + " " + decision.reason().word();
    }
}
