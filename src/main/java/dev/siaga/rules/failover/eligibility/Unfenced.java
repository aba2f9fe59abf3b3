package dev.siaga.rules.failover.eligibility;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.Optional;

/**
 * Whether a database may write without a fence, though the quorum has a record of an epoch. Then no city takes over,
 * and the estate is adopted again.
 *
 * <p>The record says so if the last holder's operator saw its policy go. It can't if that city was lost before, if the
 * clusters were built again, or if a human removed the fence. The missing permits tell it then.
 */
public final class Unfenced {
    private Unfenced() {}

    /** Only while no city holds primacy. */
    public static boolean since(EpochRecord last, Snapshot s, Reachable q) {
        Optional<Heartbeat> holder = Optional.ofNullable(q.heartbeats().get(last.city()));
        return last.retired()
                || holder.filter(b -> writesWithoutPermit(last, b)).isPresent()
                || noPermitIsLeft(s, q) && !awaitsPermit(holder, s, q);
    }

    /** If it has less than the estate had, another city takes over all the same. */
    private static boolean writesWithoutPermit(EpochRecord last, Heartbeat holder) {
        return holder.role() == Heartbeat.Role.PRIMARY
                && holder.permitEpoch() == 0
                && last.isOf(holder.systemIdentifier())
                && holder.position().compareTo(last.floor()) >= 0;
    }

    private static boolean noPermitIsLeft(Snapshot s, Reachable q) {
        return s.permit().lastKnown() instanceof Permit.Absent
                && q.heartbeats().values().stream().allMatch(b -> b.permitEpoch() == 0);
    }

    /** Its fence may still stand. Then no primary comes for an adoption, and it must win an epoch to write again. */
    private static boolean awaitsPermit(Optional<Heartbeat> holder, Snapshot s, Reachable q) {
        return holder.filter(b -> b.role() == Heartbeat.Role.READ_ONLY).isPresent()
                && Adoption.primaries(s, q).isEmpty()
                && Adoption.missing(s, q).isEmpty();
    }
}
