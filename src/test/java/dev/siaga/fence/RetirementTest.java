package dev.siaga.fence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.fence.Retirement.Leaver;
import dev.siaga.fence.Retirement.Progress;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.words.City;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jakarta's policy is deleted. */
class RetirementTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private final TurnedClock clock = new TurnedClock(NOON);
    private final Leaver jakarta = new Leaver(GivenEstate.KEY, GivenEstate.JAKARTA, Optional.of(GivenEstate.at(clock)));

    private boolean bound = true;
    private boolean sealed;

    private final Guard guard = new Guard(null, null, null) {
        @Override
        public boolean remove(EstateKey estate) {
            bound = false;
            return true;
        }
    };

    record Left(boolean namespaceEnds, boolean hasPods, boolean promotes) implements Retirement.Remains {}

    @ParameterizedTest
    @CsvSource({
        "bandung, true, true, SUPERSEDED",
        "bandung, true, false, UNBINDING",
        "bandung, false, true, UNBINDING",
        "jakarta, true, true, UNBINDING"
    })
    void only_an_old_primary_that_would_write_beside_a_later_one_keeps_its_fence(
            String lastHolder, boolean wasPrimary, boolean promotes, Progress expected) {
        Permit permit = wasPrimary ? new Permit.Primary(3, NOON) : new Permit.Absent();
        var retirement = new Retirement(naming(new City(lastHolder)), having(permit), guard, clock);

        assertEquals(expected, retirement.advance(jakarta, new Left(false, true, promotes)));
        assertEquals(expected == Progress.SUPERSEDED, bound);
        assertEquals(bound, sealed);
    }

    @ParameterizedTest
    @CsvSource({
        "jakarta, true, PODS_LEFT",
        "jakarta, false, UNBINDING",
        "bandung, true, PODS_LEFT",
        "bandung, false, UNBINDING"
    })
    void in_a_namespace_that_is_deleted_the_fence_stays_just_as_long_as_a_pod(
            String lastHolder, boolean hasPods, Progress expected) {
        var retirement =
                new Retirement(naming(new City(lastHolder)), having(new Permit.Primary(3, NOON)), guard, clock);

        assertEquals(expected, retirement.advance(jakarta, new Left(true, hasPods, true)));
        assertEquals(hasPods, bound);
    }

    private Permits having(Permit permit) {
        return new Permits(null) {
            @Override
            public Stored read(EstateKey estate) {
                return new Stored(permit, Optional.empty());
            }

            @Override
            public boolean seal(EstateState estate, Stored stored) {
                sealed = true;
                return true;
            }
        };
    }

    /** It takes every write. */
    private static Etcd naming(City lastHolder) {
        var record = new KeyValue(GivenEstate.KEY.epochKey(), GivenEstate.epoch(lastHolder, 4), 1, 1, 1, 0);
        var found = new QuorumAnswer.Answered<>(Optional.of(record), GivenEstate.revision(1));
        return (Etcd) Proxy.newProxyInstance(
                Etcd.class.getClassLoader(),
                new Class<?>[] {Etcd.class},
                (_, method, _) -> method.getName().equals("get") ? found : true);
    }
}
