package dev.siaga.rules.failover;

import java.util.Optional;

/**
 * Who leads a standby city. Without a leader all its members stream from the primary, and Patroni passes over each that another one is ahead of: where the primary is
 * busy, that is always each of them. Nobody leads, then, until somebody is named.
 */
final class StandbyLeader {
    private StandbyLeader() {}

    /** Empty where one leads, where Patroni is paused, and where one member alone could lead: nobody is ahead of that one. */
    static Optional<FailoverDecision> missing(Snapshot s) {
        Evidence seen = s.evidence();
        long able = seen.members().stream()
                .filter(m -> m instanceof Member.Running running && running.canLead())
                .count();
        return able > 1
                        && seen.leaderless()
                        && seen.settings().filter(Evidence.Settings::paused).isEmpty()
                ? seen.furthest()
                        .map(member -> new FailoverDecision.NameLeader(
                                member.name(),
                                Reason.FOLLOWING,
                                s.engineName() + " has chosen nobody to lead this standby city: naming " + member.name()))
                : Optional.empty();
    }
}
