package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.Optional;

/**
 * Who in a standby city streams with the slot that the upstream keeps for it: its standby leader. While there is none, Patroni lets a member that
 * may never lead, such as a reporting database, stream from the upstream itself and take the slot; one that could lead, but needs more log before
 * it runs, then waits for the slot and the others for a leader, for good. So the slot is taken out of the configuration until somebody leads. The
 * upstream keeps the log for it meanwhile.
 */
public final class StandbySlot {
    private StandbySlot() {}

    /**
     * With which slot a city turns to another primary. Without a leader all its members stream from there until one
     * leads. With one slot for all of them only one member could start, and Patroni would wait a minute for each other.
     */
    static Optional<String> toTurnWith(Snapshot s) {
        return s.slot().filter(_ -> leads(s.observation()));
    }

    /** What is changed about it in a city that follows; empty when it is as it should be. */
    public static Optional<FailoverDecision> change(Snapshot s, Quorum.Holder h) {
        Optional<Estate.Upstream> upstream = s.observation().following().flatMap(Observation.Following::upstream);
        if (s.slot().isEmpty() || upstream.isEmpty()) {
            return Optional.empty();
        }
        boolean toCome = isToCome(s.observation(), s.slot());
        if (!toCome && withheld(s.observation())) {
            return Optional.of(
                    follow(
                            h,
                            upstream.get(),
                            Optional.empty(),
                            "a member that can't become standby leader streams with this city's slot, and no other member runs: leaving the slot out until there is a standby leader"));
        }
        if (toCome && leads(s.observation())) {
            return Optional.of(follow(h, upstream.get(), s.slot(), "streaming with this city's slot again"));
        }
        return Optional.empty();
    }

    /** Whether the city has a slot at the upstream that Patroni's configuration doesn't name yet. */
    public static boolean isToCome(Observation observation, Optional<String> slot) {
        return slot.isPresent()
                && observation.following().flatMap(Observation.Following::slot).isEmpty();
    }

    private static boolean leads(Observation observation) {
        return observation.running(Member.Role.STANDBY_LEADER).isPresent();
    }

    private static boolean withheld(Observation observation) {
        return observation.members().stream().anyMatch(m -> m instanceof Member.Running running && !running.canLead())
                && observation.members().stream()
                        .noneMatch(m -> m instanceof Member.Running running && running.canLead())
                && observation.members().stream().anyMatch(m -> m instanceof Member.Stopped);
    }

    private static FailoverDecision follow(
            Quorum.Holder h, Estate.Upstream upstream, Optional<String> slot, String why) {
        return new FailoverDecision.Follow(
                h.city(), upstream, slot, h.epoch(), Optional.empty(), Reason.FOLLOWING, why);
    }
}
