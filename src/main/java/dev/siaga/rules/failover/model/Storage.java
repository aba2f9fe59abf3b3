package dev.siaga.rules.failover.model;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of the own city's volumes and guards.
 *
 * @param inspections only of acts that were decided lately, because each costs requests
 * @param waiting the rewinds that a member's guard holds up, because it can't make the whole copy or began in a pause
 */
public record Storage(Map<Discard.Kind, Inspection> inspections, List<WaitingRewind> waiting) {
    public static final Storage UNKNOWN = new Storage(Map.of(), List.of());

    public Storage {
        inspections = Map.copyOf(inspections);
        waiting = List.copyOf(waiting);
    }

    /** Whether the engine has found that it won't do this. A rewind is then replaced by a clone. */
    public boolean refuses(Discard.Kind kind) {
        return inspections.containsKey(kind) && inspections.get(kind).refusal().isPresent();
    }

    /**
     * @param claims the PersistentVolumeClaims whose data would go
     * @param spared the members that are delayed or never promoted: their data may be old on purpose
     * @param refusal why the act can't be done here, with the remedy
     */
    public record Inspection(List<String> claims, List<String> spared, Optional<String> refusal, Copy copy) {
        public Inspection {
            claims = List.copyOf(claims);
            spared = List.copyOf(spared);
        }

        public static Inspection of(Copy copy) {
            return new Inspection(List.of(), List.of(), Optional.empty(), copy);
        }
    }

    /** Whether the data outlives the act. */
    public sealed interface Copy {
        Copy ASSURED = new Assured();

        record Assured() implements Copy {}

        record Pending(String what) implements Copy {}

        record Impossible(String why) implements Copy {}
    }

    /**
     * @param id by which Patroni's configuration lets this one rewind go on
     * @param firstCommit the time of the first lost commit. Present only if the guard has kept the WAL
     * @param paused whether it waits because it began in a pause. The guard hasn't tried to make its copy yet
     */
    public record WaitingRewind(String member, String id, String why, Optional<Instant> firstCommit, boolean paused) {}
}
