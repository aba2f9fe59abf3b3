package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.adapter.patroni.GivenSettings;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.adapter.patroni.PatroniAccess;
import dev.siaga.adapter.patroni.PatroniAnswer;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.city.MakersResource;
import dev.siaga.city.PatroniMembers;
import dev.siaga.city.PatroniNotes;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.estate.SynchronousEstate;
import dev.siaga.operator.TurnedClock;
import dev.siaga.operator.Turnstile;
import dev.siaga.rules.failover.Member;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Jakarta stops receiving. Its operator has one place for the turns of all estates. */
@Timeout(60)
class StreamEndTest {
    private final EstateRuntime jakarta = SynchronousEstate.on(new TurnedClock());
    private final Turnstile turns = new Turnstile(1, Duration.ofHours(1));
    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger loops = new AtomicInteger();
    private volatile boolean busy = true;

    @BeforeEach
    void stands_by() {
        jakarta.observed(GivenEstate.look(jakarta.clock().now(), true, GivenEstate.runs(Member.Role.STANDBY_LEADER)));
    }

    @Test
    void another_estate_has_its_turn_while_patroni_is_busy() {
        var another = Thread.ofVirtual().unstarted(() -> turns.run(() -> busy = false));

        turns.runInSteps(() -> {
            another.start();
            assertEquals(Optional.empty(), end().certain(jakarta));
        });

        assertEquals(3, loops.get());
    }

    @Test
    void a_patroni_that_hangs_costs_few_requests() {
        turns.runInSteps(() -> end().certain(jakarta));

        assertEquals(10, reads.get());
    }

    @Test
    void among_few_estates_the_lock_is_read_without_a_pause() {
        end().certain(jakarta);

        assertEquals(50, reads.get());
    }

    private StreamEnd end() {
        var member = new PatroniMember(
                URI.create("http://10.0.0.1:8008"),
                new PatroniAccess(Optional.empty(), Optional.empty()),
                Optional.empty());
        var members = new PatroniMembers(null, null) {
            @Override
            public Optional<PatroniMember> member(LocalCity city, String name) {
                return Optional.of(member);
            }

            @Override
            public List<PatroniMember> reachable(EstateRuntime estate) {
                return List.of(member);
            }
        };
        var patroni = new PatroniClient(GivenSettings.ANY) {
            @Override
            public PatroniAnswer<PatroniConfig> patch(PatroniMember asked, ConfigPatch patch) {
                return new PatroniAnswer.Answered<>(PatroniConfig.of("{}"));
            }
        };
        var noMaker = new MakersResource(null, null, null) {
            @Override
            public Optional<Maker> owner(LocalCity city) {
                return Optional.empty();
            }
        };
        return new StreamEnd(new PatroniChanges(patroni, members, noMaker), new PatroniNotes(null) {
            @Override
            public Optional<Object> lock(LocalCity city) {
                reads.incrementAndGet();
                return Optional.of(busy ? 0 : loops.incrementAndGet());
            }
        });
    }
}
