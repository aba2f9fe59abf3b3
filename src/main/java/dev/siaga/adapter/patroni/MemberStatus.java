package dev.siaga.adapter.patroni;

import dev.siaga.rules.failover.model.Lsn;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a member says of itself. While PostgreSQL isn't up only state, role and identity are there.
 *
 * @param location a primary's flushed position; empty in recovery
 * @param received a standby's received position, or its replayed one while nothing streams
 * @param lastCommit when the last transaction that a standby has replayed was committed, by the clock of the primary that wrote it
 * @param replayPaused whether an administrator paused the replay
 * @param clock the member's clock as its answer's Date header has it: cut to the second
 * @param paused whether Patroni is in maintenance mode
 * @param promotable whether its tags let Patroni make it primary
 * @param postmasterStart when PostgreSQL was started, as text: it only tells one start from the next
 */
public record MemberStatus(
        String state,
        Role role,
        OptionalLong timeline,
        Optional<String> systemIdentifier,
        Optional<Lsn> location,
        Optional<Lsn> received,
        Optional<Lsn> replayed,
        Optional<Instant> lastCommit,
        boolean replayPaused,
        Optional<String> replicationState,
        List<Replication> replication,
        boolean paused,
        boolean failsafeActive,
        boolean pendingRestart,
        boolean clusterUnlocked,
        Optional<Instant> dcsLastSeen,
        OptionalInt serverVersion,
        PatroniIdentity patroni,
        boolean promotable,
        Optional<Instant> clock,
        Optional<String> postmasterStart) {

    private static final Set<String> COUNTED = Set.of("quorum", "sync");

    public MemberStatus {
        replication = List.copyOf(replication);
    }

    MemberStatus at(Optional<Instant> time) {
        return new MemberStatus(
                state,
                role,
                timeline,
                systemIdentifier,
                location,
                received,
                replayed,
                lastCommit,
                replayPaused,
                replicationState,
                replication,
                paused,
                failsafeActive,
                pendingRestart,
                clusterUnlocked,
                dcsLastSeen,
                serverVersion,
                patroni,
                promotable,
                time,
                postmasterStart);
    }

    public boolean running() {
        return "running".equals(state);
    }

    /** In recovery, and fed by a stream at this moment. */
    public boolean streams() {
        return replicationState.filter(Replication.STREAMING::equals).isPresent();
    }

    /** In recovery without a stream, and with a {@code restore_command}. */
    public boolean restores() {
        return replicationState.filter("in archive recovery"::equals).isPresent();
    }

    /** The names of those that stream from this member and have caught up with it. */
    public Set<String> followers() {
        return replication.stream()
                .filter(connection -> connection.state().equals(Replication.STREAMING))
                .map(Replication::applicationName)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The names of those whose receipt PostgreSQL counts when a commit waits. A name that two connections have is left
     * out: a receipt under it may come from either, so it proves nothing about one of them.
     */
    public Set<String> counted() {
        List<String> all =
                replication.stream().map(Replication::applicationName).toList();
        return awaited().filter(name -> Collections.frequency(all, name) == 1).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The names whose receipt PostgreSQL counts, and under which a second one receives or catches up. A connection that
     * has only begun is no second one: it may be the same standby, which is refused the slot that it still holds.
     */
    public Set<String> shared() {
        List<String> receiving = replication.stream()
                .filter(Replication::receives)
                .map(Replication::applicationName)
                .toList();
        return awaited()
                .filter(name -> Collections.frequency(receiving, name) > 1)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The names of those that have caught up, and for which PostgreSQL says that no commit waits. */
    public Set<String> asynchronous() {
        Set<String> awaited = awaited().collect(Collectors.toSet());
        return followers().stream().filter(name -> !awaited.contains(name)).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Whether a standby has asked for a stream since its start, which it does only after it has replayed all its own WAL.
     * Until then Patroni reports the replayed position as received too.
     */
    public boolean reportsReceived() {
        return streams() || !received.equals(replayed);
    }

    private Stream<String> awaited() {
        return replication.stream()
                .filter(connection -> connection.state().equals(Replication.STREAMING))
                .filter(connection -> COUNTED.contains(connection.syncState()))
                .map(Replication::applicationName);
    }

    /** The bytes of WAL that it has received and not replayed; zero on a primary. */
    public long unreplayed() {
        return received.flatMap(end -> replayed.map(end::unreplayedAfter)).orElse(0L);
    }

    /** How far this member's log reaches. */
    public Optional<Lsn> position() {
        if (location.isPresent() || replayed.isEmpty()) {
            return location.or(() -> received);
        }
        return received.filter(lsn -> lsn.compareTo(replayed.get()) >= 0).or(() -> replayed);
    }
}
