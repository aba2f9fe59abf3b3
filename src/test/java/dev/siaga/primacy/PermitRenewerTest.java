package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.TxnResult;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.GivenEstates;
import dev.siaga.fence.AdmissionManifest;
import dev.siaga.fence.Guard;
import dev.siaga.fence.Permits;
import dev.siaga.operator.Shard;
import dev.siaga.operator.TurnedClock;
import dev.siaga.quorum.QuorumReader;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Permits of six seconds that are renewed every two. */
class PermitRenewerTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private Lease inTheApi;
    private int reads;
    private int writes;
    private boolean readingIsOld;
    private int looks;

    private final TurnedClock clock = new TurnedClock(NOON);

    private final Permits permits = new Permits(null) {
        @Override
        public Lease stored(EstateKey estate) {
            reads++;
            return inTheApi;
        }

        @Override
        public Lease store(Lease lease, boolean first) {
            String version = inTheApi == null ? null : inTheApi.getMetadata().getResourceVersion();
            if (!first && !lease.getMetadata().getResourceVersion().equals(version)) {
                throw new KubernetesClientException("conflict", 409, null);
            }
            writes++;
            inTheApi = new LeaseBuilder(lease)
                    .editMetadata()
                    .withResourceVersion(Integer.toString(writes))
                    .endMetadata()
                    .build();
            return inTheApi;
        }
    };

    private final Etcd quorum = (Etcd) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Etcd.class},
            (proxy, method, arguments) -> method.isDefault()
                    ? InvocationHandler.invokeDefault(proxy, method, arguments)
                    : new QuorumAnswer.Answered<>(new TxnResult(!readingIsOld, List.of()), GivenEstate.revision(1)));

    private final EstateState jakarta = GivenEstate.at(clock);
    private final PermitRenewer one = keeper();

    private PermitRenewer keeper() {
        QuorumReader reader = new QuorumReader(null, quorum, clock, null) {
            @Override
            public void catchUp(EstateState estate) {
                looks++;
                readingIsOld = false;
            }
        };
        return new PermitRenewer(quorum, null, permits, reader, new RenewalMetrics(new SimpleMeterRegistry()));
    }

    @BeforeEach
    void it_holds_primacy() {
        serves(jakarta);
        write(new Permit.Primary(1, clock.now().plusSeconds(6)));
    }

    private void serves(EstateState estate) {
        GivenEstate.hears(
                estate,
                Map.of(
                        "holder", GivenEstate.holder(GivenEstate.JAKARTA, 1),
                        "epoch", GivenEstate.epoch(GivenEstate.JAKARTA, 1)));
    }

    private void write(Permit permit) {
        Permits.Stored before = permits.read(GivenEstate.KEY);
        assertTrue(permits.replace(GivenEstate.KEY, "jakarta", before, permit, Duration.ofSeconds(6)));
        reads = 0;
        writes = 0;
    }

    @Test
    void a_new_replica_can_take_over_once_it_has_renewed_and_stays_ready_then() {
        var takeover = new Takeover(GivenEstates.only(jakarta), permits);
        assertEquals(Optional.of(GivenEstate.KEY), takeover.awaited());

        renewed(one, jakarta, 2000);
        assertEquals(Optional.empty(), takeover.awaited());

        clock.passes(Duration.ofMinutes(1));
        write(new Permit.Primary(1, clock.now().plusSeconds(6)));
        assertEquals(Optional.empty(), takeover.awaited());
    }

    @Test
    void one_without_the_quorum_cannot_for_as_long_as_another_one_renews() {
        var takeover = new Takeover(GivenEstates.only(jakarta), permits);
        one.learn(jakarta);

        clock.passes(Duration.ofMinutes(1));
        write(new Permit.Primary(1, clock.now().plusSeconds(6)));
        assertEquals(Optional.of(GivenEstate.KEY), takeover.awaited());

        clock.passes(Duration.ofSeconds(6));
        assertEquals(Optional.empty(), takeover.awaited());
    }

    @Test
    void a_standby_city_has_nothing_to_take_over() {
        write(new Permit.Standby(1));

        assertEquals(Optional.empty(), new Takeover(GivenEstates.only(jakarta), permits).awaited());
    }

    private void renewed(PermitRenewer keeper, EstateState estate, long later) {
        clock.passes(Duration.ofMillis(later));
        estate.observed(new Observation.Observed(clock.now(), List.of(), Optional.empty(), Duration.ZERO));
        keeper.renew(estate, new Sessions.Proof(7, clock.now(), clock.nanoTime()));
    }

    private Permit permit() {
        return Permits.parse(inTheApi);
    }

    @Test
    void what_it_wrote_last_it_extends_without_reading_it() {
        renewed(one, jakarta, 2000);
        assertEquals(1, reads);

        renewed(one, jakarta, 2000);

        assertEquals(1, reads);
        assertEquals(2, writes);
        assertEquals(new Permit.Primary(1, clock.now().plusSeconds(6)), permit());
    }

    @Test
    void an_old_reading_is_worth_a_new_look_only_when_the_permit_is_due() {
        renewed(one, jakarta, 2000);
        readingIsOld = true;

        renewed(one, jakarta, 500);
        assertEquals(List.of(0, 1), List.of(looks, writes));

        renewed(one, jakarta, 1500);
        assertEquals(List.of(1, 2), List.of(looks, writes));
    }

    @Test
    void the_first_permit_of_an_epoch_counts_as_a_renewal_and_needs_no_new_look() {
        inTheApi = null;
        var sessions = new Sessions(quorum, null, clock, Shard.DEFAULT, "siaga-system") {
            @Override
            public Optional<Proof> current(Duration length) {
                return Optional.of(new Proof(7, clock.now(), clock.nanoTime()));
            }
        };
        var bound = new Guard(null, null, (AdmissionManifest) null) {
            @Override
            public void ensureIfDue(EstateState estate) {}
        };
        assertTrue(new EpochTransactions(quorum, sessions, permits, bound).writePermit(jakarta, 1));
        readingIsOld = true;

        renewed(one, jakarta, 500);

        assertEquals(List.of(0, 1), List.of(looks, writes));
    }

    @Test
    void a_new_replica_can_take_over_though_the_other_one_always_comes_just_before_it() {
        var takeover = new Takeover(GivenEstates.only(jakarta), permits);
        readingIsOld = true;

        renewed(one, jakarta, 500);

        assertEquals(0, writes);
        assertEquals(Optional.empty(), takeover.awaited());
    }

    @Test
    void a_permit_that_another_replica_has_ended_stays_ended() {
        renewed(one, jakarta, 2000);
        Permit.Primary ended = new Permit.Primary(1, clock.now(), true);
        write(ended);

        renewed(one, jakarta, 2000);

        assertEquals(ended, permit());
        assertEquals(ended, jakarta.permit());
    }

    @Test
    void of_two_replicas_one_extends_and_the_other_takes_over_when_it_stops() {
        EstateState seenByOther = GivenEstate.at(clock);
        PermitRenewer other = keeper();
        serves(seenByOther);
        renewed(one, jakarta, 2000);
        renewed(other, seenByOther, 500);
        renewed(one, jakarta, 1500);
        assertEquals(2, writes);
        assertEquals(2, reads);

        renewed(other, seenByOther, 500);
        assertEquals(2, writes);
        renewed(other, seenByOther, 2000);

        assertEquals(3, writes);
        assertEquals(new Permit.Primary(1, clock.now().plusSeconds(6)), permit());
    }
}
