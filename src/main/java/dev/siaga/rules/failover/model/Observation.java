package dev.siaga.rules.failover.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What the own city's Patroni cluster looked like, or why nobody could look. */
public sealed interface Observation {

    /**
     * A look that began at {@code at} by the operator's clock. {@code primaryMissingFor} is how long no running primary has been seen,
     * or no running member in a city that stands by; zero while there is one. Settings are empty when no member answered for them.
     */
    record Observed(Instant at, List<Member> members, Optional<Settings> settings, Duration primaryMissingFor)
            implements Observation {
        /** The same, with one more that nobody has seen. */
        public Observed with(Member unseen) {
            return new Observed(
                    at, Stream.concat(members.stream(), Stream.of(unseen)).toList(), settings, primaryMissingFor);
        }
    }

    /** The same look, at a city that came by primacy since. */
    default Observation awaitingPrimaryFor(Duration time) {
        return this instanceof Observed o && o.primaryMissingFor().compareTo(time) > 0
                ? new Observed(o.at(), o.members(), o.settings(), time)
                : this;
    }

    record Missing(String why) implements Observation {}

    /**
     * Patroni's dynamic configuration as far as the protocol depends on it; {@code standbyOf} is empty in a leader cluster.
     * {@code clockSkew} is how far, at least, a member's clock differs from the operator's; {@code oldestVersion} the lowest version
     * among the members that answered.
     */
    record Settings(
            Timing.LockTiming timing,
            boolean paused,
            boolean failsafe,
            Optional<Following> standbyOf,
            Duration clockSkew,
            Optional<String> oldestVersion,
            Writes writes,

            SyncStandbyNames awaited) {

        public Settings(
                Timing.LockTiming timing,
                boolean paused,
                boolean failsafe,
                Optional<Following> standbyOf,
                Duration clockSkew,
                Optional<String> oldestVersion,
                Writes writes) {
            this(timing, paused, failsafe, standbyOf, clockSkew, oldestVersion, writes, SyncStandbyNames.NOBODY);
        }

        /** Of a configuration that lets everybody write. */
        public Settings(
                Timing.LockTiming timing,
                boolean paused,
                boolean failsafe,
                Optional<Following> standbyOf,
                Duration clockSkew,
                Optional<String> oldestVersion) {
            this(timing, paused, failsafe, standbyOf, clockSkew, oldestVersion, Writes.OPEN);
        }

        public Settings measured(Duration skew, Optional<String> oldest) {
            return new Settings(timing, paused, failsafe, standbyOf, skew, oldest, writes, awaited);
        }

        /** Of a cluster whose maker takes out what Siaga writes about it. */
        public Settings awaitingByOthers() {
            return new Settings(
                    timing,
                    paused,
                    failsafe,
                    standbyOf,
                    clockSkew,
                    oldestVersion,
                    writes,
                    new SyncStandbyNames(awaited.names(), awaited.ours(), true, awaited.synchronousCommit()));
        }

        /** Whether Siaga's note that it closed writes stands in the configuration. */
        public boolean marked() {
            return writes == Writes.CLOSED || writes == Writes.REOPENED;
        }
    }

    /**
     * For whom a commit waits by the configuration.
     *
     * @param names PostgreSQL's {@code synchronous_standby_names}
     * @param ours whether Siaga wrote them
     * @param overwritten Patroni's own synchronous mode, or the maker of this cluster, writes other names over these
     * @param synchronousCommit PostgreSQL's {@code synchronous_commit}, if the configuration sets it
     */
    record SyncStandbyNames(
            Optional<String> names, boolean ours, boolean overwritten, Optional<String> synchronousCommit) {
        public static final SyncStandbyNames NOBODY =
                new SyncStandbyNames(Optional.empty(), false, false, Optional.empty());

        /** Whether names that Siaga wrote hold this one. PostgreSQL ignores the case. */
        public boolean lists(String member) {
            String quoted = '"' + member.toLowerCase(Locale.ROOT) + '"';
            return names.filter(all -> all.toLowerCase(Locale.ROOT).contains(quoted))
                    .isPresent();
        }
    }

    /** Whether the configuration lets a primary accept writes, and whose doing it is. */
    enum Writes {
        OPEN,
        /** Siaga has closed them, since all services of the city are down. */
        CLOSED,
        /** Siaga had closed them, and somebody else opened them again. */
        REOPENED,
        /** Somebody else has closed them. */
        CLOSED_BY_OTHERS;

        public boolean closed() {
            return this == CLOSED || this == CLOSED_BY_OTHERS;
        }
    }

    /** What a standby cluster follows: empty host when it only restores from an archive. */
    record Following(Optional<Estate.Upstream> upstream, Optional<String> slot) {}

    default List<Member> members() {
        return this instanceof Observed o ? o.members() : List.of();
    }

    default Stream<Member.Running> runningMembers() {
        return members().stream().filter(Member.Running.class::isInstance).map(Member.Running.class::cast);
    }

    default Optional<Settings> settings() {
        return this instanceof Observed o ? o.settings() : Optional.empty();
    }

    /** Whom Patroni is configured to follow; empty in a leader cluster, and where no member told. */
    default Optional<Following> following() {
        return settings().flatMap(Settings::standbyOf);
    }

    /** Whether Patroni is configured as a standby cluster, as far as a member told. */
    default boolean standsBy() {
        return following().isPresent();
    }

    /** Whether Patroni is known not to be paused: in a pause its members are a human's. */
    default boolean unpaused() {
        return settings().filter(known -> !known.paused()).isPresent();
    }

    /** True only when members were seen, and every one of them certainly accepted no writes. */
    default boolean certainlyReadOnly() {
        for (Member member : members()) {
            if (!member.certainlyReadOnly()) {
                return false;
            }
        }
        return !members().isEmpty();
    }

    default Optional<Member.Running> running(Member.Role role) {
        for (Member member : members()) {
            if (member instanceof Member.Running running && running.role() == role) {
                return Optional.of(running);
            }
        }
        return Optional.empty();
    }

    /**
     * The running member that Patroni would make primary, and whose position the city reports: the one that leads a standby cluster, though another
     * may have more, as right after the leader's Node came back. (It can't be asked for another leader then: the clean shutdown of one whose replica
     * has more doesn't end.) Where none leads it chooses the furthest.
     */
    default Optional<Member.Running> designated() {
        return running(Member.Role.STANDBY_LEADER).or(this::furthest);
    }

    /**
     * The name of the member that is, or is to become, primary. Where none leads, and several have the same, it is the one that was before: Patroni's
     * lock may still be its.
     */
    default Optional<String> leader(Optional<String> before) {
        return leading()
                .or(() -> furthest()
                        .map(most -> before.flatMap(this::running)
                                .filter(member -> !most.isAheadOf(member))
                                .orElse(most)))
                .map(Member.Running::name);
    }

    /** The member that holds Patroni's lock, as far as one was seen to. */
    default Optional<Member.Running> leading() {
        return running(Member.Role.PRIMARY).or(() -> running(Member.Role.STANDBY_LEADER));
    }

    /** Whether this member's database has stopped, or is about to. */
    default boolean down(String name) {
        return members().stream()
                .anyMatch(m -> m instanceof Member.Stopped s && s.name().equals(name) && s.down());
    }

    /** Whether no member is seen to lead: Patroni's lock may be one's that has less, even one's whose Pod somebody deleted by force while it runs. */
    default boolean leaderless() {
        return leading().isEmpty();
    }

    /** Whether Patroni makes this member primary no more: another one that runs has more, or it is gone and another one runs. */
    default boolean passesOver(String name) {
        boolean gone = members().stream().noneMatch(m -> m.name().equals(name) && !(m instanceof Member.Gone));
        Optional<Member.Running> named = running(name);
        return members().stream()
                .anyMatch(m -> m instanceof Member.Running other
                        && !other.name().equals(name)
                        && (gone || named.filter(other::isAheadOf).isPresent()));
    }

    /** Whether the configuration lets this city follow nobody. */
    default boolean receivesNothing() {
        return follows(Estate.Upstream.NOWHERE);
    }

    /** Whether Patroni is known to be configured to follow this upstream; false for a city that has none (null). */
    default boolean follows(Estate.Upstream upstream) {
        return following()
                .flatMap(Following::upstream)
                .filter(known -> known.equals(upstream))
                .isPresent();
    }

    default boolean runs(String name) {
        return running(name).isPresent();
    }

    /** Whether this member is stopping or doesn't answer, and has ended the streams of its replicas. */
    default boolean left(String name) {
        boolean silent = members().stream()
                .anyMatch(m -> m instanceof Member.Silent && m.name().equals(name) && !m.missedInStall());
        return (silent || down(name))
                && members().stream().noneMatch(m -> m instanceof Member.Running r && r.streaming());
    }

    /** Whether this member's Pod was deleted a moment ago, or another member is to lead in its place. */
    default boolean replaced(String name) {
        return passesOver(name) || members().stream().map(Member::name).anyMatch(Member.deleted(name)::equals);
    }

    default Optional<Member.Running> running(String name) {
        return runningMembers().filter(m -> m.name().equals(name)).findFirst();
    }

    /**
     * The furthest running member. What only a member has that can't become primary would be lost all
     * the same, so such a one counts only when no other runs. One with another database than the leader's doesn't count:
     * clients and other cities reach the leader's.
     */
    default Optional<Member.Running> furthest() {
        Optional<Member.Running> leader = leading();
        Member.Running furthest = null;
        for (Member member : members()) {
            if (member instanceof Member.Running running
                    && (leader.isEmpty() || leader.get().systemIdentifier().equals(running.systemIdentifier()))
                    && (furthest == null || running.isAheadOf(furthest))) {
                furthest = running;
            }
        }
        return Optional.ofNullable(furthest);
    }

    /** Whether a member is starting, and no other one may be running. */
    default boolean onlyStarts() {
        return members().stream().anyMatch(m -> m instanceof Member.Stopped down && down.starting())
                && members().stream().noneMatch(m -> m instanceof Member.Running || m instanceof Member.Silent);
    }

    /** Whether the member that should stream from another city does; empty where none should or nobody leads. */
    default Optional<Boolean> streaming() {
        return running(Member.Role.STANDBY_LEADER).map(Member.Running::streaming);
    }

    default Optional<String> systemIdentifier() {
        return furthest().flatMap(Member.Running::systemIdentifier);
    }
}
