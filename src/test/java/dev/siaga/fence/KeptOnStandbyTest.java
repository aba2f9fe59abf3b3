package dev.siaga.fence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.TurnedClock;
import dev.siaga.patroni.PatroniAnnotations;
import dev.siaga.patroni.PatroniParts;
import dev.siaga.primacy.StandingBy;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the old primary city of a planned move ends its reign while its permit still runs. */
class KeptOnStandbyTest {
    private static final Instant NOON = Instant.parse("2026-12-21T12:00:00Z");
    private static final Permit.Primary HANDING =
            new Permit.Primary(4, NOON.plusSeconds(20)).handing(Optional.of(NOON.minusSeconds(1)));

    private Lease inTheApi;
    private Optional<Permit> comesBetween = Optional.empty();
    private int guardsAsked;

    private final TurnedClock clock = new TurnedClock(NOON);

    private final Permits permits = new Permits(null) {
        @Override
        public Lease stored(EstateKey estate) {
            return inTheApi;
        }

        @Override
        public Lease store(Lease lease, boolean first) {
            if (comesBetween.isPresent()) {
                Permit other = comesBetween.get();
                comesBetween = Optional.empty();
                written(other);
                throw new KubernetesClientException("the object has been modified", 409, null);
            }
            inTheApi = lease;
            return lease;
        }
    };

    private final Guard guard = new Guard(null, null, null) {
        @Override
        public Optional<String> ensure(EstateState estate) {
            guardsAsked++;
            return Optional.empty();
        }
    };

    private final StandingBy standingBy =
            new StandingBy(permits, guard, PatroniParts.with(new PatroniAnnotations(null) {
                @Override
                public boolean standBy(LocalCity city) {
                    return true;
                }
            }));

    private final EstateState jakarta = GivenEstate.at(clock);

    @BeforeEach
    void aCityThatHasStoppedItsPrimaryAndMayNotLeaveStandby() {
        written(HANDING);
        jakarta.permitSeen(HANDING);
        clock.passes(Duration.ofSeconds(2));
        jakarta.observed(new Observation.Observed(clock.now(), List.of(), Optional.empty(), Duration.ZERO));
    }

    @Test
    void a_renewal_that_comes_between_costs_no_time() {
        comesBetween = Optional.of(new Permit.Primary(4, NOON.plusSeconds(22)).handing(HANDING.handing()));

        assertTrue(standingBy.markStandby(jakarta, 4));

        assertEquals(new Permit.Standby(4), permits.read(GivenEstate.KEY).permit());
    }

    @Test
    void a_move_that_another_replica_calls_off_meanwhile_leaves_the_city_its_permit() {
        Permit goesOn = HANDING.handing(Optional.empty());
        comesBetween = Optional.of(goesOn);

        assertFalse(standingBy.markStandby(jakarta, 4));

        assertEquals(goesOn, permits.read(GivenEstate.KEY).permit());
    }

    @Test
    void nobody_waits_for_a_look_at_the_guard_that_has_just_been_taken() {
        jakarta.guard().checking();
        jakarta.guard().seen(Optional.empty());

        assertTrue(standingBy.markStandby(jakarta, 4));

        assertEquals(0, guardsAsked);
    }

    private void written(Permit permit) {
        Permits.Stored before = permits.read(GivenEstate.KEY);
        permits.replace(GivenEstate.KEY, "jakarta", before, permit, Duration.ofSeconds(6));
    }
}
