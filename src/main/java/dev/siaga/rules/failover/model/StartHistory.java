package dev.siaga.rules.failover.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a replica knows, from more than one look, of members that Patroni can't start, or has started again.
 *
 * @param turnedAt when this replica saw its city come to the permit's epoch; empty if that was before its time
 * @param failing those whose last start has failed, and that weren't cloned again for that in this epoch
 * @param broken those that haven't run since they were seen broken, with or without a leader, also while they try again
 * @param replaying the standbys that may not have replayed all the WAL that they received before their start
 * @param olderData the member that has shown less WAL in this epoch than it had reported as primary
 * @param startingFor how long Patroni has been trying to start members while none runs
 */
public record StartHistory(
        Optional<Instant> turnedAt,
        List<Failing> failing,
        Set<String> broken,
        Set<String> replaying,
        Optional<String> olderData,
        Duration startingFor) {
    public static final StartHistory UNKNOWN =
            new StartHistory(Optional.empty(), List.of(), Set.of(), Set.of(), Optional.empty(), Duration.ZERO);

    /**
     * @param time how long its starts have failed although its city had a leader to follow
     * @param ranAt when it was last seen to run
     */
    public record Failing(String member, Duration time, Optional<Instant> ranAt) {}

    public StartHistory {
        failing = List.copyOf(failing);
        broken = Set.copyOf(broken);
        replaying = Set.copyOf(replaying);
    }

    /** Whether Patroni answers in all members, some have data, and no database runs. */
    public static boolean noneStarts(Observation seen) {
        return seen.members().stream().anyMatch(Member.Stopped.class::isInstance)
                && seen.members().stream()
                        .allMatch(m ->
                                m instanceof Member.Stopped || m instanceof Member.Empty || m instanceof Member.Unseen);
    }
}
