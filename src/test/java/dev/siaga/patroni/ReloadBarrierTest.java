package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.adapter.patroni.GivenSettings;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.adapter.patroni.PatroniAccess;
import dev.siaga.adapter.patroni.PatroniAnswer;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.estate.SynchronousEstate;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Member;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Jakarta stops receiving.  */
@Timeout(60)
class ReloadBarrierTest {
    private final EstateState jakarta = SynchronousEstate.on(OperatorClock.SYSTEM);
    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger loops = new AtomicInteger();
    private volatile boolean busy = true;

    @BeforeEach
    void stands_by() {
        jakarta.observed(GivenEstate.look(jakarta.clock().now(), true, GivenEstate.runs(Member.Role.STANDBY_LEADER)));
    }

    @Test
    void three_more_loops_of_patroni_prove_it() {
        busy = false;

        assertEquals(Optional.empty(), end().certain(jakarta));

        assertEquals(4, reads.get());
    }

    @Test
    void a_patroni_that_hangs_costs_few_requests() {
        end().certain(jakarta);

        assertEquals(10, reads.get());
    }

    private ReloadBarrier end() {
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
            public List<PatroniMember> reachable(EstateState estate) {
                return List.of(member);
            }
        };
        var patroni = new PatroniClient(GivenSettings.ANY) {
            @Override
            public PatroniAnswer<PatroniConfig> patch(PatroniMember asked, ConfigPatch patch) {
                return new PatroniAnswer.Answered<>(PatroniConfig.of("{}"));
            }
        };
        var noMaker = new OperatorResource(null, null, null) {
            @Override
            public Optional<Maker> owner(LocalCity city) {
                return Optional.empty();
            }
        };
        return new ReloadBarrier(new ConfigWriter(patroni, members, noMaker), new PatroniAnnotations(null) {
            @Override
            public Optional<Object> lock(LocalCity city) {
                reads.incrementAndGet();
                return Optional.of(busy ? 0 : loops.incrementAndGet());
            }
        });
    }
}
