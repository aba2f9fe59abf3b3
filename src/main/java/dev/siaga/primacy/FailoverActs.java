package dev.siaga.primacy;

import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.city.CityObserver;
import dev.siaga.city.MakersResource;
import dev.siaga.city.PatroniMembers;
import dev.siaga.city.PatroniNotes;
import dev.siaga.city.Recloning;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.QuorumReading;
import dev.siaga.quorum.Moves;
import dev.siaga.rules.failover.DiscardGate;
import dev.siaga.rules.failover.EpochRecord;
import dev.siaga.rules.failover.Estate;
import dev.siaga.rules.failover.Evidence;
import dev.siaga.rules.failover.FailoverDecision;
import dev.siaga.rules.failover.FailoverDecision.CallOff;
import dev.siaga.rules.failover.FailoverDecision.Contend;
import dev.siaga.rules.failover.FailoverDecision.Demote;
import dev.siaga.rules.failover.FailoverDecision.Follow;
import dev.siaga.rules.failover.FailoverDecision.MarkStandby;
import dev.siaga.rules.failover.FailoverDecision.Note;
import dev.siaga.rules.failover.FailoverDecision.Promote;
import dev.siaga.rules.failover.FailoverDecision.Release;
import dev.siaga.rules.failover.FailoverDecision.Serve;
import dev.siaga.rules.failover.FailoverDecision.StepDown;
import dev.siaga.rules.failover.Permit;
import dev.siaga.rules.failover.Reason;
import jakarta.inject.Singleton;
import java.util.Optional;

/**
 * Carries a decision out, in the order that keeps one writer: the epoch, then the permit, then Patroni; and the other way round on the way
 * down. Answers what stood in the way; every act is tried again by the next decision.
 */
@Singleton
class FailoverActs {
    private static final String ANOTHER_WROTE = "the permit was written by another replica at the same time";

    private final Primacy primacy;
    private final StandingBy standingBy;
    private final PatroniMembers members;
    private final CityObserver observer;
    private final Moves moves;
    private final Recloning recloning;
    private final Adoptions adoptions;
    private final PatroniChanges changes;
    private final StreamEnd streamEnd;
    private final MemberOrders orders;
    private final LockPass lockPass;
    private final PrimaryLabel label;
    private final LossReport loss;

    FailoverActs(
            Primacy primacy,
            StandingBy standingBy,
            PatroniClient patroni,
            PatroniMembers members,
            CityObserver observer,
            MakersResource resources,
            Moves moves,
            Recloning recloning,
            Adoptions adoptions,
            PatroniNotes notes) {
        this.primacy = primacy;
        this.standingBy = standingBy;
        this.members = members;
        this.observer = observer;
        this.moves = moves;
        this.recloning = recloning;
        this.adoptions = adoptions;
        this.changes = new PatroniChanges(patroni, members, resources);
        this.streamEnd = new StreamEnd(changes, notes);
        this.orders = new MemberOrders(patroni, members, notes);
        this.lockPass = new LockPass(notes);
        this.loss = new LossReport(members, moves);
        this.label = new PrimaryLabel(members, changes);
    }

    /** Whether an estate that is to be taken up has to wait for its turn. */
    boolean inLine(EstateRuntime estate, FailoverDecision decision) {
        return decision instanceof Contend
                && decision.reason() == Reason.ADOPTED
                && !adoptions.begin(estate.key(), estate.clock().nanoTime());
    }

    /** @param basis what the quorum had said before the decision was made: another thread may have read on since */
    Optional<String> perform(EstateRuntime estate, QuorumReading basis, FailoverDecision decision) {
        return switch (decision) {
            case FailoverDecision.Hold h -> whileWaiting(estate, h.reason());
            case FailoverDecision.AwaitFence a -> streamEnd.beforeLong(estate, a.remaining());
            case Contend c ->
                unless(
                        primacy.contend(estate, basis, c.epoch(), c.reason().word()),
                        "the epoch could not be won: another city may have it");
            case Promote p -> promote(estate, p);
            case Serve s -> {
                serving(estate, s.epoch());
                yield Optional.empty();
            }
            case FailoverDecision.CloseWrites c -> {
                serving(estate, c.epoch());
                yield changes.make(estate, ConfigPatch.closeWrites(c.epoch()));
            }
            case FailoverDecision.OpenWrites _ -> changes.make(estate, ConfigPatch.openWrites(writes(estate)));
            case Demote d -> demote(estate, d);
            case Note n ->
                unless(
                        primacy.hand(
                                estate,
                                n.epoch(),
                                Optional.of(new EpochRecord.Handover(
                                        n.to(), n.id(), estate.clock().now(), false))),
                        "the quorum did not take the note");
            case CallOff c -> callOff(estate, c.epoch());
            case StepDown s -> unless(standingBy.stepDown(estate, s.epoch(), s.reason()), ANOTHER_WROTE);
            case FailoverDecision.Expel e ->
                unless(
                        members.expel(estate.local(), e.members(), e.startedBefore()),
                        "not every Pod is on its way out yet: their Nodes may be gone, or they carry the scope's label and not Patroni's annotation 'status': then take that label off what is no member");
            case Release r ->
                unless(primacy.release(estate, r.epoch(), r.fenced()), "the quorum did not take the key back");
            case Follow f -> follow(estate, basis, f);
            case FailoverDecision.Reclone r -> reclone(estate, r);
            case FailoverDecision.CloneAnew _ -> recloning.cloneFirst(estate.local());
            case FailoverDecision.AwaitReceipts a -> {
                serving(estate, estate.permit().epoch());
                yield changes.make(estate, ConfigPatch.awaitReceipts(a.names()));
            }
            case FailoverDecision.WriteReceipts w -> {
                serving(estate, w.epoch());
                yield unless(
                        primacy.receipts(estate, basis, w.epoch(), w.receipts()),
                        "the quorum did not take it: the epoch's record has changed meanwhile");
            }
            case FailoverDecision.StopReceiving r when r.reason() == Reason.UPSTREAM_DOWN -> streamEnd.silence(estate);
            case FailoverDecision.StopReceiving _ ->
                streamEnd
                        .certain(estate)
                        .or(() -> unless(shown(estate), "no look has shown yet that it receives nothing"));
            case FailoverDecision.TellSeal _ ->
                unless(primacy.tell(estate), "the quorum did not take what this city says");
            case FailoverDecision.NameLeader n -> orders.lead(estate, n.member());
            case FailoverDecision.Reinitialize r -> reinitialize(estate, r);
            case FailoverDecision.AwaitDiscard a -> whileHeld(estate, a.held());
            case FailoverDecision.AllowRewind a -> changes.make(estate, ConfigPatch.allowRewind(a.id()));
            case FailoverDecision.Restart r -> orders.restart(estate, r.member());
            case MarkStandby m ->
                unless(
                        standingBy.markStandby(estate, m.epoch()),
                        "that waits until no member can be promoted any more, unless " + ANOTHER_WROTE);
        };
    }

    private Optional<String> whileWaiting(EstateRuntime estate, Reason reason) {
        return switch (reason) {
            case AWAITING_LOCAL_PRIMARY -> {
                label.hasten(estate);
                lockPass.advance(estate);
                yield Optional.empty();
            }
            case SWITCHING -> streamEnd.named(estate);
            case FOLLOWING -> {
                loss.afterwards(estate);
                yield Optional.empty();
            }
            default -> Optional.empty();
        };
    }

    /** What this city has counts as it is seen once nothing more comes. Writes wait for that: so nobody waits for the next look. */
    private boolean shown(EstateRuntime estate) {
        observer.look(estate);
        return estate.snapshot(estate.clock().now()).streams().deaf().isPresent();
    }

    private void serving(EstateRuntime estate, long epoch) {
        moves.complete(estate, epoch);
        label.hasten(estate);
    }

    private Optional<String> follow(EstateRuntime estate, QuorumReading basis, Follow f) {
        f.divergence().ifPresent(estate.streams().stalls()::turns);
        return loss.beforeRewind(estate, f.epoch(), f.divergence())
                .or(() -> unless(standingBy.mayTurn(estate), ANOTHER_WROTE))
                .or(() -> estate.permit() instanceof Permit.Recloning begun
                        ? deleteBeforeFollowing(estate, begun)
                        : Optional.empty())
                .or(() -> StreamEnd.takeBack(estate, basis))
                .or(() -> standBehind(estate, f.upstream(), f.slot()));
    }

    /** A member that followed the new primary would overwrite the WAL on a volume that is to be retained. */
    private Optional<String> deleteBeforeFollowing(EstateRuntime estate, Permit.Recloning begun) {
        return estate.evidence().receivesNothing()
                ? recloning.deleteOld(estate, begun.until())
                : streamEnd.silence(estate).or(() -> Optional.of("its members stop receiving before they are deleted"));
    }

    /** Whoever is asked to approve wants to know how much would be lost. */
    private Optional<String> whileHeld(EstateRuntime estate, FailoverDecision held) {
        if (estate.reading().heldBy(estate.self()).isPresent()) {
            serving(estate, estate.permit().epoch());
        }
        return switch (held) {
            case Follow f -> loss.beforeRewind(estate, f.epoch(), f.divergence());
            case FailoverDecision.Reclone r -> loss.beforeRewind(estate, r.epoch(), r.divergence());
            default -> Optional.empty();
        };
    }

    private Optional<String> reinitialize(EstateRuntime estate, FailoverDecision.Reinitialize r) {
        return DiscardGate.keepsVolume(estate.snapshot(estate.clock().now()), r)
                ? MemberOrders.cloned(estate, r.member(), recloning.replace(estate, r.member()))
                : orders.reinitialize(estate, r.member());
    }

    /** First nobody may hold the lock. The next decisions delete the data, and have the city follow the new primary. */
    private Optional<String> reclone(EstateRuntime estate, FailoverDecision.Reclone r) {
        boolean begun = estate.permit() instanceof Permit.Recloning;
        Optional<String> obstacle = loss.beforeRewind(estate, r.epoch(), r.divergence())
                .or(() -> unless(standingBy.reclone(estate, r), ANOTHER_WROTE));
        if (obstacle.isPresent() || !begun) {
            return obstacle;
        }
        return recloning.deleteOld(estate, r.olderThan()).or(() -> {
            recloning.forgetCluster(estate.local());
            return unless(standingBy.recloned(estate, r.epoch()), ANOTHER_WROTE);
        });
    }

    /** First the quorum knows of the move, then the API server, and only then the database stops: so nobody has to wait for either while no city writes. */
    private Optional<String> demote(EstateRuntime estate, Demote d) {
        Optional<EpochRecord.Handover> known =
                estate.reading().epoch().flatMap(EpochRecord::handover).filter(EpochRecord.Handover::open);
        if (known.isEmpty()) {
            EpochRecord.Handover move =
                    new EpochRecord.Handover(d.to(), d.id(), estate.clock().now(), true);
            return unless(
                    primacy.hand(estate, d.epoch(), Optional.of(move)), "the quorum did not take the planned move");
        }
        // An admission policy that this operator may not put right doesn't know of that: the permit ends first, then.
        boolean stays = standingBy.willStay(estate, d.epoch(), known.get().at());
        if (!stays && estate.guard().fault().isEmpty()) {
            return Optional.empty();
        }
        Optional<String> obstacle =
                standBehind(estate, d.upstream(), estate.local().slot());
        observer.look(estate); // while the primary still runs, so that it is known why it stops
        return obstacle;
    }

    private Optional<String> callOff(EstateRuntime estate, long epoch) {
        if (!primacy.hand(estate, epoch, Optional.empty())) {
            return Optional.of("the quorum did not take the end of the planned move");
        }
        standingBy.mayLeave(estate, epoch);
        estate.looks().primaryMissing(true); // a database that took long to stop has its time to start again
        return changes.make(estate, opening(estate, ConfigPatch.promote()));
    }

    private Optional<String> standBehind(EstateRuntime estate, Estate.Upstream upstream, Optional<String> slot) {
        estate.streams().listens();
        Optional<String> obstacle =
                changes.make(estate, opening(estate, ConfigPatch.follow(upstream.host(), upstream.port(), slot)));
        estate.streams().listens(); // a look in between may have shown the configuration as it was before
        return obstacle;
    }

    private Optional<String> promote(EstateRuntime estate, Promote decision) {
        if (!primacy.permit(estate, decision.epoch())) {
            return Optional.of("the permit could not be written under epoch " + decision.epoch());
        }
        if (estate.evidence().standsBy()) {
            return changes.make(estate, opening(estate, ConfigPatch.promote()));
        }
        label.hasten(estate);
        return Optional.empty();
    }

    /** Whoever becomes primary, or ceases to be, begins with a database that accepts writes when it is primary. */
    private static ConfigPatch opening(EstateRuntime estate, ConfigPatch change) {
        boolean marked =
                estate.evidence().settings().filter(Evidence.Settings::marked).isPresent();
        return marked ? change.and(ConfigPatch.openWrites(writes(estate))) : change;
    }

    private static Evidence.Writes writes(EstateRuntime estate) {
        return estate.evidence().settings().map(Evidence.Settings::writes).orElse(Evidence.Writes.OPEN);
    }

    private static Optional<String> unless(boolean done, String otherwise) {
        return done ? Optional.empty() : Optional.of(otherwise);
    }
}
