package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.Optional;

/**
 * Who leads a standby city. Without a leader all its members stream from the primary, and Patroni passes over each that another one is ahead of: where the primary is
 * busy, that is always each of them. Nobody leads, then, until somebody is named.
 */
public final class StandbyLeader {
    private StandbyLeader() {}

    /** Empty where one leads, where Patroni is paused, and where one member alone could lead: nobody is ahead of that one. */
    public static Optional<FailoverDecision> missing(Snapshot s) {
        Observation seen = s.observation();
        long able = seen.members().stream()
                .filter(m -> m instanceof Member.Running running && running.canLead())
                .count();
        return able > 1
                        && seen.leaderless()
                        && seen.settings().filter(Observation.Settings::paused).isEmpty()
                ? seen.furthest()
                        .map(member -> new FailoverDecision.ChooseStandbyLeader(
                                member.name(),
                                Reason.FOLLOWING,
                                s.engineName() + " has elected no standby leader in this city: choosing "
                                        + member.name()))
                : Optional.empty();
    }
}
