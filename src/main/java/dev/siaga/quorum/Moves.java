package dev.siaga.quorum;

import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.QuorumReading;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Outage;
import dev.siaga.rules.failover.model.PrimaryChange;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Optional;

/** The history of an estate at the quorum: a document for each change of holder, which its two cities complete. */
@Singleton
public class Moves {
    private final Etcd etcd;
    private final Sessions sessions;
    private final Outages outages;

    public Moves(Etcd etcd, Sessions sessions) {
        this.etcd = etcd;
        this.sessions = sessions;
        this.outages = new Outages(etcd);
    }

    /** The rest of the history. */
    public Outages outages() {
        return outages;
    }

    /** What the winner of an epoch writes in the step that wins it. */
    public static Operation.Put opening(EstateState estate, QuorumReading seen, long epoch, String reason) {
        return put(estate, new MoveOpening(estate, seen, epoch, reason).document());
    }

    /**
     * Notes when the new primary was first seen, and says so to the other cities at once: their clients and standbys wait for it. Its commits may
     * wait for those standbys, so the end of the outage may be noted by a later call. Only the holder may: a city that has lost the epoch since it
     * looked would call others to a primary that is none.
     */
    public boolean complete(EstateState estate, long epoch) {
        Observation polled = estate.observation();
        Optional<Member.Running> primary =
                polled.running(Member.Role.PRIMARY).filter(_ -> !beforeTheWin(estate, epoch, polled));
        Optional<Instant> writable =
                estate.lastReign().outages().in(epoch).writable().map(Outage.End::at);
        boolean news = estate.reading()
                .move(epoch)
                .filter(move -> move.completedAt().isEmpty())
                .filter(move -> move.promotedAt().isEmpty() || writable.isPresent())
                .isPresent();
        if (!news || primary.isEmpty()) {
            return false;
        }
        Optional<Sessions.Proof> session =
                sessions.current(estate.estate().timing().lease());
        if (session.isEmpty()) {
            return false;
        }
        EstateKey key = estate.key();
        // When many estates move, this one's turn can come a minute after its primary.
        Instant served = estate.clock()
                .now()
                .minus(estate.lastReign().servedFor(epoch, estate.clock().nanoTime()));
        Instant firstSeen = writable.filter(served::isAfter).orElse(served);
        var member = new LastPrimary(primary.get().name(), primary.get().timeline());
        Compare holding = new Compare.ValueIs(key.holderKey(), QuorumDocuments.holder(estate.self(), epoch));
        return stored(estate, epoch)
                .filter(at -> at.move().completedAt() == null && (!at.move().promoted() || writable.isPresent()))
                .filter(at -> {
                    MoveDocument promoted =
                            at.move().promoted() ? at.move() : at.move().promoted(member, firstSeen);
                    return etcd.applied(
                            Txn.when(holding, at.unchanged(key))
                                    .then(
                                            put(
                                                    estate,
                                                    writable.map(promoted::completed)
                                                            .orElse(promoted)),
                                            QuorumWrites.beacon(
                                                    estate,
                                                    estate.report(estate.clock().now()),
                                                    session.get())),
                            estate.patience());
                })
                .isPresent();
    }

    /** A city that wins again after its own fence may still have a poll that shows the old primary. */
    private static boolean beforeTheWin(EstateView estate, long epoch, Observation polled) {
        QuorumReading reading = estate.reading();
        return reading.move(epoch).filter(PrimaryChange::adoption).isEmpty()
                && polled instanceof Observation.Observed seen
                && reading.epoch()
                        .filter(won -> seen.at().isBefore(won.since()))
                        .isPresent();
    }

    /**
     * Notes what this city alone had when it lost primacy; {@code holder} is the epoch that it is to follow. It is told once: a rewind leaves nothing
     * to count. True when it is written down, now or before. A planned move loses nothing: if the permit still says
     * primary after one, it comes from a backup, and what this city has by now comes from the new primary.
     *
     * @param ofLastPrimary whether the last primary itself was measured. What other members have is only a lower bound
     */
    public boolean diverged(EstateState estate, long holder, Divergence divergence, boolean ofLastPrimary) {
        return stored(estate, lostIn(estate, holder))
                .filter(at -> at.move().toldByOldPrimary()
                        || at.move().planned()
                        || etcd.applied(
                                Txn.when(at.unchanged(estate.key()))
                                        .then(put(
                                                estate,
                                                ofLastPrimary && hasAllThatWasReported(estate, at.move(), divergence)
                                                        ? at.move().diverged(divergence)
                                                        : at.move().divergedAtLeast(divergence.atLeast()))),
                                estate.patience()))
                .isPresent();
    }

    /** Notes what the old primary of an epoch's failover had, where the loss is still unknown or only a range. */
    public void measured(EstateState estate, long epoch, Divergence ofLastPrimary) {
        stored(estate, epoch)
                .filter(at ->
                        at.move().divergedBytes() == null && hasAllThatWasReported(estate, at.move(), ofLastPrimary))
                .ifPresent(at -> etcd.applied(
                        Txn.when(at.unchanged(estate.key()))
                                .then(put(estate, at.move().diverged(ofLastPrimary))),
                        estate.patience()));
    }

    /**
     * An old primary that ends before the position that it had reported is on an older volume. The move has that position as
     * the least loss, counted from where the winner stood.
     */
    private static boolean hasAllThatWasReported(EstateView estate, MoveDocument move, Divergence shown) {
        long winner = estate.reading().epoch().stream()
                .flatMap(last -> last.timelines().wins().stream())
                .filter(win -> win.epoch() == move.epoch())
                .mapToLong(win -> Math.min(win.at().bytes(), shown.left().bytes()))
                .findFirst()
                .orElse(0);
        return move.lossBound() == null
                || shown.end().bytes() >= winner + move.lossBound().atLeast();
    }

    /** Notes the transactions that only this city had committed when it lost primacy to that epoch. */
    public void listed(EstateState estate, long epoch, PrimaryChange.Transactions lost) {
        stored(estate, epoch)
                .ifPresent(at -> etcd.applied(
                        Txn.when(at.unchanged(estate.key()))
                                .then(put(estate, at.move().listed(lost))),
                        estate.patience()));
    }

    /** The epoch that another won from this city. While it was away primacy may have gone on. */
    private static long lostIn(EstateState estate, long holder) {
        long last = estate.permit().lastKnown().epoch();
        return estate.reading().moves().stream()
                .filter(move ->
                        move.epoch() > last && move.from().equals(Optional.of(estate.self())) && !move.sameCity())
                .mapToLong(PrimaryChange::epoch)
                .min()
                .orElse(holder);
    }

    private record Stored(MoveDocument move, long revision) {
        /** Two cities write the same document, each its part: neither may undo the other's. */
        Compare unchanged(EstateKey key) {
            return new Compare.ModifiedAt(key.moveKey(move.epoch()), revision);
        }
    }

    private Optional<Stored> stored(EstateState estate, long epoch) {
        return etcd.get(estate.key().moveKey(epoch), estate.patience())
                        instanceof QuorumAnswer.Answered<Optional<KeyValue>>(Optional<KeyValue> pair, Revision _)
                ? pair.flatMap(p -> QuorumDocuments.read(p.value(), MoveDocument.class)
                        .map(move -> new Stored(move, p.modRevision())))
                : Optional.empty();
    }

    private static Operation.Put put(EstateState estate, MoveDocument move) {
        return new Operation.Put(estate.key().moveKey(move.epoch()), QuorumDocuments.write(move), 0);
    }
}
