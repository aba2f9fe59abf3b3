package dev.siaga.fence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.agent.FenceStatus;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.Grant;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.LeaseState;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.adapter.etcd.TxnResult;
import dev.siaga.estate.AgentTracker;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Shard;
import dev.siaga.patroni.PatroniAnnotations;
import dev.siaga.patroni.PatroniParts;
import dev.siaga.primacy.EpochTransactions;
import dev.siaga.primacy.StandingBy;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What must be proved, and of which permit, before a city says that it is fenced; and that its permit outlives the guard when nobody guards it any more. */
class PrimacyReleaseTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private long millis;
    private Lease inTheApi;
    private boolean refusing;
    private final List<Txn> sent = new ArrayList<>();
    private EstateState jakarta;
    private EpochTransactions primacy;
    private StandingBy standingBy;

    private final OperatorClock clock = new OperatorClock() {
        @Override
        public Instant now() {
            return NOON.plusMillis(millis);
        }

        @Override
        public long nanoTime() {
            return Duration.ofMillis(millis).toNanos();
        }
    };

    private final Permits permits = new Permits(null) {
        @Override
        public Lease stored(EstateKey estate) {
            return inTheApi;
        }

        @Override
        public Lease store(Lease lease, boolean first) {
            if (refusing) {
                throw new KubernetesClientException("no Leases here", 403, null);
            }
            inTheApi = lease;
            return lease;
        }

        @Override
        void delete(EstateKey estate) {
            inTheApi = null;
        }
    };

    private boolean standsBy;
    private final PatroniAnnotations notes = new PatroniAnnotations(null) {
        @Override
        public boolean standBy(LocalCity city) {
            return standsBy;
        }
    };

    private boolean bound = true;
    private final Guard guard = new Guard(null, null, null) {
        @Override
        public Optional<String> ensure(EstateState estate) {
            return Optional.empty();
        }

        @Override
        public boolean remove(EstateKey estate) {
            boolean was = bound;
            bound = false;
            return was;
        }
    };

    @BeforeEach
    void aHolderWhosePermitHasEndedAndWhosePrimaryWasSeenReadOnly() {
        jakarta = GivenEstate.at(clock);
        primacy = new EpochTransactions(new Quorum(), new OneSession(), permits, guard);
        standingBy = new StandingBy(permits, guard, PatroniParts.with(notes));
        jakarta.quorumSaid(
                0,
                GivenEstate.revision(7),
                GivenEstate.reading(Map.of(
                        "epoch", GivenEstate.epoch(GivenEstate.JAKARTA, 4),
                        "holder", GivenEstate.holder(GivenEstate.JAKARTA, 4))));
        written(new Permit.Primary(4, NOON.plusSeconds(1)));
        jakarta.permitSeen(permits.read(GivenEstate.KEY).permit());
        look(Member.Role.PRIMARY);
        millis = 5_000;
        look(Member.Role.REPLICA);
        millis = 5_500;
    }

    @Test
    void a_city_whose_permit_is_sealed_as_it_was_known_gives_primacy_back() {
        assertTrue(primacy.release(jakarta, 4, true));

        assertEquals(1, sent.size());
    }

    @Test
    void whoever_gives_primacy_back_says_for_how_long_its_users_had_no_primary() {
        assertTrue(primacy.release(jakarta, 4, true));

        assertTrue(sent.getFirst().toString().contains("\"downMillis\":5500"), sent::toString);
    }

    @Test
    void an_extension_that_came_in_late_takes_the_proof_away_until_the_city_was_seen_read_only_after_it() {
        written(new Permit.Primary(4, NOON.plusMillis(4_900)));

        assertFalse(primacy.release(jakarta, 4, true));
        assertEquals(List.of(), sent);

        millis = 9_000;
        look(Member.Role.REPLICA);
        assertTrue(primacy.release(jakarta, 4, true));
    }

    @Test
    void a_permit_that_the_api_server_lets_nobody_write_keeps_primacy_no_longer_than_a_late_extension_could_last() {
        var timing = jakarta.estate().timing();
        long outlasted = 1_000 + timing.lease().plus(timing.margin()).toMillis();
        refusing = true;

        millis = outlasted - 1;
        look(Member.Role.REPLICA);
        assertThrows(KubernetesClientException.class, () -> primacy.release(jakarta, 4, true));
        assertEquals(List.of(), sent);

        millis = outlasted;
        assertTrue(primacy.release(jakarta, 4, true));
        assertEquals(1, sent.size());
    }

    @Test
    void data_that_another_replica_has_begun_to_make_anew_is_not_declared_whole() {
        written(new Permit.Recloning(5, NOON));

        assertFalse(standingBy.markStandby(jakarta, 5));

        assertEquals(
                new Permit.Recloning(5, NOON), permits.read(GivenEstate.KEY).permit());
    }

    @Test
    void a_planned_move_ends_only_by_what_patroni_is_configured_to_once_nobody_may_change_that() {
        Permit.Primary closed = new Permit.Primary(4, NOON.plusSeconds(1), true);
        written(closed);
        jakarta.permitSeen(closed);
        standsBy = true;
        millis += 999;
        assertFalse(standingBy.markStandby(jakarta, 4), "the API server may not have noticed yet");

        millis += 1;
        standsBy = false;
        assertFalse(standingBy.markStandby(jakarta, 4), "somebody was faster");

        standsBy = true;
        assertTrue(standingBy.markStandby(jakarta, 4));
        assertEquals(new Permit.Standby(4), permits.read(GivenEstate.KEY).permit());
    }

    @Test
    void an_old_primary_whose_launchers_refuse_a_promotion_stands_by_without_the_engines_grace() {
        long deadlinesOver = closedAndConfiguredAsStandby();
        GivenEstate.withAgent(jakarta, true);

        millis = deadlinesOver;
        assertFalse(standingBy.markStandby(jakarta, 5), "an agent may have read the permit before it was closed");
        millis += 1;
        standsBy = false;
        assertFalse(standingBy.markStandby(jakarta, 5), "somebody has undone the standby configuration");
        standsBy = true;
        assertTrue(standingBy.markStandby(jakarta, 5));
    }

    @Test
    void an_old_primary_waits_for_the_engines_grace_unless_every_agent_shows_that_its_deadline_has_passed() {
        millis = closedAndConfiguredAsStandby() + 1;
        GivenEstate.withAgent(jakarta, false);
        assertFalse(standingBy.markStandby(jakarta, 5), "it has no agent");

        GivenEstate.withAgent(jakarta, true);
        var pod = new AgentTracker.MemberPod("db-0", "uid", true, List.of("patroni"));
        jakarta.members().agents().silent(pod, "no answer");
        assertFalse(standingBy.markStandby(jakarta, 5), "its agent is silent");

        var running = new FenceStatus(false, true, true, Optional.of(Duration.ofSeconds(1)));
        jakarta.members()
                .agents()
                .answered(pod, running, true, jakarta.permit(), jakarta.estate().timing());
        assertFalse(standingBy.markStandby(jakarta, 5), "its deadline is of a longer lease");
    }

    /** Answers until when an agent may go by that permit, with the fence grace. */
    private long closedAndConfiguredAsStandby() {
        Permit.Primary closed = new Permit.Primary(4, NOON.plusSeconds(1), true);
        written(closed);
        jakarta.permitSeen(closed);
        standsBy = true;
        var timing = jakarta.estate().timing();
        return 1_000 + timing.lease().plus(timing.stopMargin()).toMillis();
    }

    @Test
    void the_permit_of_an_estate_that_is_given_back_stays_while_the_api_server_may_still_judge_by_it() {
        var retirement = new Retirement(new Quorum(), permits, guard, clock);
        var leaver = new Retirement.Leaver(GivenEstate.KEY, GivenEstate.JAKARTA, Optional.of(jakarta));
        var left = new RetirementTest.Left(false, true, true);

        assertEquals(Retirement.Progress.UNBINDING, retirement.advance(leaver, left));
        assertFalse(bound);
        millis += 999;
        assertEquals(Retirement.Progress.UNBINDING, retirement.advance(leaver, left));
        assertNotNull(inTheApi);

        bound = true; // another replica has put it right again
        millis += 1;
        assertEquals(Retirement.Progress.UNBINDING, retirement.advance(leaver, left));
        millis += 1000;
        assertEquals(Retirement.Progress.DONE, retirement.advance(leaver, left));

        assertNull(inTheApi);
    }

    private void written(Permit permit) {
        Permits.Stored before = permits.read(GivenEstate.KEY);
        permits.replace(GivenEstate.KEY, "jakarta", before, permit, Duration.ofSeconds(6));
    }

    private void look(Member.Role role) {
        jakarta.observed(new Observation.Observed(
                clock.now(), List.of(GivenEstate.runs(role)), Optional.empty(), Duration.ZERO));
    }

    private final class OneSession extends Sessions {
        OneSession() {
            super(null, null, clock, Shard.DEFAULT, "siaga-system");
        }

        @Override
        public Optional<Proof> current(Duration length) {
            return Optional.of(new Proof(5, clock.now(), clock.nanoTime()));
        }
    }

    /** Takes every transaction, and knows of nothing. */
    private final class Quorum implements Etcd {
        @Override
        public QuorumAnswer<TxnResult> txn(Txn txn, Duration within) {
            sent.add(txn);
            return new QuorumAnswer.Answered<>(new TxnResult(true, List.of()), GivenEstate.revision(10));
        }

        @Override
        public QuorumAnswer<Grant> grant(Duration ttl, Duration within) {
            return silent();
        }

        @Override
        public QuorumAnswer<LeaseState> keepAlive(long lease, Duration within) {
            return silent();
        }

        @Override
        public QuorumAnswer<LeaseState.Gone> revoke(long lease, Duration within) {
            return silent();
        }

        @Override
        public QuorumAnswer<List<KeyValue>> range(String prefix, Duration within) {
            return silent();
        }

        @Override
        public QuorumAnswer<Optional<KeyValue>> get(String key, Duration within) {
            return new QuorumAnswer.Answered<>(Optional.empty(), GivenEstate.revision(9));
        }

        @Override
        public QuorumAnswer<List<List<KeyValue>>> read(List<Operation> questions, Duration within) {
            return silent();
        }

        private static <T> QuorumAnswer<T> silent() {
            return new QuorumAnswer.Unavailable<>("not asked here", false);
        }
    }
}
