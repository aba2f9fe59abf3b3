package dev.siaga.primacy;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.adapter.etcd.TxnResult;
import dev.siaga.estate.EstateState;
import dev.siaga.fence.Permits;
import dev.siaga.primacy.HoldingProof.Outcome;
import dev.siaga.quorum.QuorumReader;
import dev.siaga.quorum.QuorumWrites;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Timing;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jboss.logging.Logger;

/**
 * Renews one estate. First the quorum acknowledges the heartbeat, in a transaction that proves that this city still
 * holds the epoch. Only then is the permit extended.
 *
 * <p>The permit ends one lease, less the margin, after the session's keep-alive was sent. That is always before the
 * quorum can give the epoch to another city. Only a running permit of the same epoch is extended, so a renewal never
 * undoes a step-down.
 */
@Singleton
public class PermitRenewer {
    private static final Logger LOG = Logger.getLogger(PermitRenewer.class);

    private final Renewals ofHolders;
    private final Renewals ofOthers;
    private final Sessions sessions;
    private final Permits permits;
    private final QuorumReader reader;
    private final RenewalMetrics metrics;

    private final HoldingProof proof = new HoldingProof(this::send);
    /** The permits that this replica wrote last. */
    private final Map<EstateState, Permits.Stored> written = Collections.synchronizedMap(new WeakHashMap<>());

    PermitRenewer(Etcd etcd, Sessions sessions, Permits permits, QuorumReader reader, RenewalMetrics metrics) {
        this.ofHolders = new Renewals(etcd);
        this.ofOthers = new Renewals(etcd);
        this.sessions = sessions;
        this.permits = permits;
        this.reader = reader;
        this.metrics = metrics;
    }

    /** Reads the permit once, also without a session at the quorum. Nothing is decided before that. */
    void learn(EstateState estate) {
        if (!estate.permitSight().known()) {
            estate.permitLearned(permits.read(estate.key()).permit());
        }
    }

    void renew(EstateState estate, Sessions.Proof session) {
        Timing timing = estate.estate().timing();
        estate.schedule().renewing();
        Optional<Permits.Stored> own =
                Optional.ofNullable(written.get(estate)).filter(last -> stands(estate, last.permit()));
        Permits.Stored stored = own.orElseGet(() -> read(estate));
        if (estate.stopped() || !estate.members().polledWithin(timing.permit())) {
            return;
        }
        if (held(estate).isEmpty()) {
            if (!estate.permitSight().isFinal()) {
                PermitRequest.timed(estate, () -> permits.seal(estate, stored));
            }
            publish(estate, session);
        } else if (proveHolding(estate, stored.permit(), session, timing)) {
            if (!extend(estate, stored, session, timing) && own.isPresent()) {
                extend(estate, read(estate), session, timing);
            }
            estate.permitSight().renewed();
        }
    }

    private Permits.Stored read(EstateState estate) {
        written.remove(estate);
        Permits.Stored stored = PermitRequest.timed(estate, () -> permits.read(estate.key()));
        estate.permitSeen(stored.permit());
        estate.guard().permitKept(stored.kept());
        return stored;
    }

    /**
     * The permit that this replica wrote needn't be read again. If another has written since, the next write fails.
     */
    private static boolean stands(EstateState estate, Permit last) {
        return last.equals(estate.permit())
                && last instanceof Permit.Primary held
                && !held.endedAt(estate.clock().now())
                && held(estate).filter(record -> record.epoch() == held.epoch()).isPresent();
    }

    /**
     * If the permit was just written, there is no second attempt. On a busy operator that takes seconds, and the
     * estate would miss the next round. A new replica tries again all the same, because it has to show that it can
     * renew.
     */
    private boolean proveHolding(EstateState estate, Permit stored, Sessions.Proof session, Timing timing) {
        Outcome outcome = proof.attempt(estate, session, timing);
        if (outcome == Outcome.PROVEN) {
            return true;
        }
        if (outcome != Outcome.OTHER_SESSION
                && stored instanceof Permit.Primary held
                && justWritten(held, session, timing)
                && estate.permitSight().renewedWithin(timing.permit())) {
            return false;
        }
        if (outcome == Outcome.UNANSWERED) {
            outcome = proof.attempt(estate, session, timing);
        }
        if (outcome == Outcome.OVERTAKEN) {
            outcome = proof.attempt(estate, session, timing);
        }
        if (outcome == Outcome.NEEDS_READING) {
            reader.catchUp(estate);
            outcome = proof.attempt(estate, session, timing);
        }
        if (outcome == Outcome.OTHER_SESSION && shorten(estate, timing)) {
            outcome = proof.changeSession(
                    estate,
                    () -> PermitRequest.session(sessions, timing, List.of(estate))
                            .filter(again -> again.lease() == session.lease()),
                    timing);
        }
        return outcome == Outcome.PROVEN;
    }

    /**
     * After a change to a shorter lease, the permit would outlast the new session. Answers whether it ends within the
     * new length by now.
     */
    private boolean shorten(EstateState estate, Timing timing) {
        Permits.Stored stored = read(estate);
        Instant latest = estate.clock().now().plus(timing.permit());
        if (!(stored.permit() instanceof Permit.Primary held) || !held.until().isAfter(latest)) {
            return true;
        }
        Permit.Primary shorter = new Permit.Primary(held.epoch(), latest, held.closed(), held.member(), held.handing());
        boolean done = PermitRequest.timed(
                estate, () -> permits.replace(estate.key(), estate.self().name(), stored, shorter, timing.permit()));
        if (done) {
            estate.permitSeen(shorter);
        }
        return done;
    }

    private static Optional<EpochRecord> held(EstateState estate) {
        return estate.reading().heldBy(estate.self());
    }

    private Renewals lane(EstateState estate) {
        return held(estate).isPresent() ? ofHolders : ofOthers;
    }

    private void publish(EstateState estate, Sessions.Proof session) {
        send(
                estate,
                Txn.always(
                        QuorumWrites.beacon(estate, estate.report(estate.clock().now()), session)));
    }

    /** Every city writes at each renewal, so each knows at once when the quorum refuses writes. */
    private QuorumAnswer<TxnResult> send(EstateState estate, Txn txn) {
        QuorumAnswer<TxnResult> answer = lane(estate).write(txn, estate.patience());
        estate.quorum().wrote(answer, estate.estate().timing());

        return answer;
    }

    /** A quorum that refuses a session refuses writes, too. */
    void unproven(EstateState estate, QuorumAnswer.Unavailable<?> why) {
        estate.quorum().wrote(why, estate.estate().timing());
    }

    /** Whether the epoch's record says that this switchover is still under way. */
    private static boolean handsOver(EstateState estate, Instant move) {
        return estate.reading()
                .epoch()
                .flatMap(EpochRecord::handover)
                .filter(handover -> handover.open() && handover.at().equals(move))
                .isPresent();
    }

    /** Returns false if another replica wrote in between. */
    private boolean extend(EstateState estate, Permits.Stored stored, Sessions.Proof session, Timing timing) {
        return extension(estate, stored.permit(), session, timing)
                .map(next -> write(estate, stored, next, session, timing))
                .orElse(true);
    }

    /** Empty when the permit stays as it is. */
    private static Optional<Permit.Primary> extension(
            EstateState estate, Permit stored, Sessions.Proof session, Timing timing) {
        Instant until = session.sentAt().plus(timing.permit());
        if (!(stored instanceof Permit.Primary held)
                || held.endedAt(estate.clock().now())
                || !held.until().isBefore(until)
                || estate.reading()
                        .holder()
                        .filter(h -> h.epoch() == held.epoch())
                        .isEmpty()) {
            return Optional.empty();
        }
        Permit.Primary next = new Permit.Primary(
                held.epoch(),
                until,
                false,
                EpochTransactions.leader(estate, held.epoch()),
                held.handing().filter(move -> handsOver(estate, move)));
        boolean same =
                new Permit.Primary(held.epoch(), until, held.closed(), held.member(), held.handing()).equals(next);
        return same && justWritten(held, session, timing) ? Optional.empty() : Optional.of(next);
    }

    private boolean write(
            EstateState estate, Permits.Stored stored, Permit.Primary next, Sessions.Proof session, Timing timing) {
        Optional<Permits.Stored> now = PermitRequest.timed(
                estate, () -> permits.replaced(estate.key(), estate.self().name(), stored, next, timing.permit()));
        if (now.isEmpty()) {
            LOG.debugf("estate=%s another replica wrote the permit", estate.key());
            return false;
        }
        written.put(estate, now.get());
        estate.guard().permitKept(now.get().kept());
        estate.permitSeen(next);
        metrics.renewed(session);

        return true;
    }

    /**
     * Whether the permit was written less than half a round ago. If two replicas wrote it in turns, each would have to
     * read it again every time.
     */
    private static boolean justWritten(Permit.Primary held, Sessions.Proof session, Timing timing) {
        return Duration.between(held.until(), session.sentAt().plus(timing.permit()))
                        .compareTo(timing.renewEvery().dividedBy(2))
                < 0;
    }
}
