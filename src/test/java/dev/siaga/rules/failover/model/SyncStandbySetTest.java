package dev.siaga.rules.failover.model;

import static dev.siaga.rules.failover.Given.JAKARTA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class SyncStandbySetTest {
    /** Many pairs, since a set has any one of them in the right order by chance. */
    @Test
    void of_several_members_of_a_city_every_process_names_the_same_one() {
        for (int first = 0; first < 9; first++) {
            for (int second = first + 1; second <= 9; second++) {
                var syncStandbys =
                        SyncStandbySet.NONE.wider(JAKARTA, "db-" + second).wider(JAKARTA, "db-" + first);

                assertEquals(Optional.of("db-" + first), syncStandbys.leader(JAKARTA));
            }
        }
    }
}
