package dev.siaga.rules.failover.model;

import dev.siaga.rules.failover.model.FailoverDecision.AllowRewind;
import dev.siaga.rules.failover.model.FailoverDecision.Follow;
import dev.siaga.rules.failover.model.FailoverDecision.Reclone;
import dev.siaga.rules.failover.model.FailoverDecision.Reinitialize;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The data that a decision would destroy.
 *
 * @param id what a human approves. Another epoch, city, kind or set of members has another one
 * @param olderThan younger claims belong to new members
 */
public record Discard(Kind kind, String id, List<String> members, Instant olderThan, Reason cause) {
    public Discard {
        members = List.copyOf(members);
    }

    public enum Kind {
        /** The members are rewound as soon as their city follows the new primary. */
        REWIND("rewind"),
        /** A member's guard has found that it can't copy the WAL, or the data that its rows are read from. */
        REWIND_WITHOUT_COPY("rewind"),
        DELETE_CLAIMS("claims"),
        REINITIALIZE("reinit");

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    /** Whether decisions of this kind can destroy data. */
    public static boolean possibleBy(FailoverDecision decision) {
        return decision instanceof Follow
                || decision instanceof Reclone
                || decision instanceof Reinitialize
                || decision instanceof AllowRewind;
    }

    /** Empty for a decision that destroys nothing. */
    public static Optional<Discard> of(Snapshot s, FailoverDecision decision) {
        if (!(s.quorum() instanceof Quorum.Reachable q) || q.epoch().isEmpty()) {
            return Optional.empty();
        }
        EpochRecord last = q.epoch().get();
        if (s.permit().lastKnown() instanceof Permit.Recloning begun
                && (decision instanceof Follow || decision instanceof Reclone)) {
            return Optional.of(new Discard(
                    Kind.DELETE_CLAIMS,
                    prefix(begun.epoch(), Kind.DELETE_CLAIMS),
                    names(withPods(s)),
                    begun.until(),
                    Reason.REJOINING));
        }
        Reason cause = decision.reason();
        return switch (decision) {
            case Follow _ ->
                Optional.of(names(
                                s.estate().engine().rewinds()
                                        ? beyondFork(s, last)
                                        : toRewindOnOrder(s).stream().map(Member.class::cast)))
                        .filter(members -> !members.isEmpty())
                        .map(members -> of(s, last, Kind.REWIND, members, cause, ""));
            case AllowRewind rewind
            when cause == Reason.REWIND_PAUSED ->
                Optional.of(of(s, last, Kind.REWIND, List.of(rewind.member()), cause, rewind.id()));
            case AllowRewind rewind ->
                Optional.of(of(s, last, Kind.REWIND_WITHOUT_COPY, List.of(rewind.member()), cause, rewind.id()));
            case Reclone _ ->
                Optional.of(of(s, last, Kind.DELETE_CLAIMS, names(withPods(s)), cause, stalledAt(s, cause)));
            case Reinitialize one ->
                Optional.of(of(s, last, Kind.REINITIALIZE, List.of(one.member()), cause, stalledAt(s, cause)));
            default -> Optional.empty();
        };
    }

    private static Discard of(
            Snapshot s, EpochRecord last, Kind kind, List<String> members, Reason cause, String occasion) {
        String identity =
                String.join(" ", s.self().name(), last.since().toString(), members.toString(), cause.word(), occasion);
        return new Discard(
                kind,
                prefix(last.epoch(), kind) + "-" + Integer.toHexString(identity.hashCode()),
                members,
                Instant.MAX,
                cause);
    }

    private static String prefix(long epoch, Kind kind) {
        return epoch + "-" + kind.word;
    }

    /** WAL can be removed twice in an epoch. The position keeps the first approval from counting again. */
    private static String stalledAt(Snapshot s, Reason cause) {
        return cause == Reason.WAL_REMOVED
                ? s.streams().stalls().stream()
                        .map(stall -> stall.place().position())
                        .min(Comparator.naturalOrder())
                        .map(Lsn::toString)
                        .orElse("")
                : "";
    }

    /**
     * The members that have, or may have, WAL which the new primary lacks. In a standby city a member that is down counts
     * only if none runs: the old primary has all that it received, and commits may be waiting for this city.
     */
    private static Stream<Member> beyondFork(Snapshot s, EpochRecord last) {
        long epoch = s.permit().lastKnown().epoch();
        Optional<Lsn> fork = last.timelines()
                .leftAfter(epoch)
                .map(TimelineHistory.Branch::begunAt)
                .or(() -> last.timelines().wins().stream()
                        .filter(win -> win.epoch() > epoch)
                        .map(TimelineHistory.Win::at)
                        .min(Comparator.naturalOrder()));
        boolean unseenCount = s.permit().lastKnown() instanceof Permit.Primary
                || s.observation().furthest().isEmpty();
        return fork.stream()
                .flatMap(at -> withPods(s)
                        .filter(member -> member instanceof Member.Running running
                                ? running.position().compareTo(at) > 0
                                : unseenCount && !(member instanceof Member.Empty)));
    }

    /**
     * The members that Siaga has rewound, where the engine doesn't do that by itself: those that have certainly replayed
     * WAL which the primary lacks. Any other member that turns out to have such WAL is cloned.
     */
    public static List<Member.Running> toRewindOnOrder(Snapshot s) {
        if (s.estate().engine().rewinds()
                || s.permit().lastKnown() instanceof Permit.Recloning
                || !(s.quorum() instanceof Quorum.Reachable q)) {
            return List.of();
        }
        List<TimelineHistory.Branch> branches =
                q.epoch().map(last -> last.timelines().branches()).orElse(List.of());
        return s.observation().members().stream()
                .flatMap(member -> member instanceof Member.Running running ? Stream.of(running) : Stream.empty())
                .filter(member -> member.timeline() > 0
                        && branches.stream()
                                .anyMatch(branch -> branch.timeline() > member.timeline()
                                        && member.replayed().compareTo(branch.begunAt()) > 0))
                .toList();
    }

    private static Stream<Member> withPods(Snapshot s) {
        List<Member> all = s.observation().members();
        return all.stream()
                .filter(member -> !(member instanceof Member.Unseen))
                .filter(member -> all.stream().noneMatch(next -> next.succeeds(member)));
    }

    private static List<String> names(Stream<Member> members) {
        return members.map(Member::name).sorted().toList();
    }

    /** A city's clone has a shorter ID once it has begun, because its members change. */
    public boolean approvedBy(DiscardPolicy policy) {
        return policy.approved()
                .filter(given -> given.equals(id) || given.startsWith(id + "-"))
                .isPresent();
    }

    /** A replica that runs behind its leader has nothing of its own: the leader is its copy. */
    public boolean needsCopy() {
        return kind != Kind.REINITIALIZE || cause != Reason.WAL_REMOVED;
    }

    /** The act in words, after "would". */
    public String described(List<String> claims) {
        String whom = String.join(", ", members);
        return switch (kind) {
            case REWIND, REWIND_WITHOUT_COPY ->
                "rewind %s, which destroys the WAL that the primary lacks".formatted(whom);
            case DELETE_CLAIMS ->
                "delete the Pods %s and %s"
                        .formatted(whom, claims.isEmpty() ? "their data" : "the PVCs " + String.join(", ", claims));
            case REINITIALIZE -> "delete the data of " + whom;
        };
    }
}
