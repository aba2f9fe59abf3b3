package dev.siaga.rules.failover.model;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * One Patroni member of the own city, as seen at the last look. A member that can't be asked is {@link Silent}, never "not a primary":
 * it may be writing.
 */
public sealed interface Member {
    String name();

    /** What a member is called whose Pod was deleted: its successor has the Pod's own name. */
    static String deleted(String name) {
        return name + " (deleted)";
    }

    /** Whether its Pod has come in the place of that one's, which was deleted. */
    default boolean succeeds(Member before) {
        return deleted(name()).equals(before.name());
    }

    /** PostgreSQL runs and Patroni says as what. Timeline 0 is unknown; the position is what was written, or received in recovery. {@code lastCommit}: in
     * recovery, when the last transaction that was replayed was committed, by the clock of the city that wrote it. {@code promotable}: its tags let
     * Patroni make it primary. {@code unreplayed}: the bytes of WAL that a standby has received, and that its readers don't see yet. */
    record Running(
            String name,
            String address,
            Role role,
            long timeline,
            Lsn position,
            boolean streaming,
            Optional<String> systemIdentifier,
            Optional<Instant> lastCommit,
            boolean promotable,
            Followers followers,
            long unreplayed)
            implements Member {
        /** One that has replayed all that it has. */
        public Running(
                String name,
                String address,
                Role role,
                long timeline,
                Lsn position,
                boolean streaming,
                Optional<String> systemIdentifier,
                Optional<Instant> lastCommit,
                boolean promotable,
                Followers followers) {
            this(
                    name,
                    address,
                    role,
                    timeline,
                    position,
                    streaming,
                    systemIdentifier,
                    lastCommit,
                    promotable,
                    followers,
                    0);
        }

        /** The position that its readers see. */
        public Lsn replayed() {
            return position.minus(unreplayed);
        }

        public Running unreplayed(long bytes) {
            return new Running(
                    name,
                    address,
                    role,
                    timeline,
                    position,
                    streaming,
                    systemIdentifier,
                    lastCommit,
                    promotable,
                    followers,
                    bytes);
        }

        /** The same one, while its engine would promote another member. */
        public Running notPromotable() {
            return new Running(
                    name,
                    address,
                    role,
                    timeline,
                    position,
                    streaming,
                    systemIdentifier,
                    lastCommit,
                    false,
                    followers,
                    unreplayed);
        }

        public Running as(Role other) {
            return new Running(
                    name,
                    address,
                    other,
                    timeline,
                    position,
                    streaming,
                    systemIdentifier,
                    lastCommit,
                    promotable,
                    followers,
                    unreplayed);
        }

        /** The same one, when another source tells its timeline. */
        public Running on(long told) {
            return new Running(
                    name,
                    address,
                    role,
                    told,
                    position,
                    streaming,
                    systemIdentifier,
                    lastCommit,
                    promotable,
                    followers,
                    unreplayed);
        }

        /** Whether a later look shows the same, but for how far it is. */
        public boolean goesOnAs(Running later) {
            return equals(later.at(position, lastCommit).unreplayed(unreplayed));
        }

        /** As far behind another one as before, which was at the first position and is at the second. */
        public Running following(Lsn before, Lsn now) {
            return at(new Lsn(position.bytes() + now.aheadOf(before)), lastCommit);
        }

        private Running at(Lsn other, Optional<Instant> commit) {
            return new Running(
                    name,
                    address,
                    role,
                    timeline,
                    other,
                    streaming,
                    systemIdentifier,
                    commit,
                    promotable,
                    followers,
                    unreplayed);
        }

        /** Whether it can be, or is, the primary of its city. */
        public boolean canLead() {
            return promotable || role != Role.REPLICA;
        }

        /** Whether its city would rather go on with it. */
        public boolean isAheadOf(Running other) {
            if (canLead() != other.canLead()) {
                return canLead();
            }
            return timeline == other.timeline ? position.compareTo(other.position) > 0 : timeline > other.timeline;
        }
    }

    /**
     * The engine answers, but doesn't report a running PostgreSQL. Only some states prove that nothing accepts writes: a
     * database that is stopping hasn't stopped yet, and one that starts may become writable, unless it starts as a standby.
     *
     * @param reported the engine's own word for the state
     * @param writes it answered as a primary all the same: the engine may notice late that it has started
     */
    record Stopped(String name, State state, String reported, Optional<Role> role, boolean writes) implements Member {
        private static final Set<State> WITHOUT_A_DATABASE = Set.of(
                State.STOPPED, State.CRASHED, State.START_FAILED, State.CLONING, State.INIT_FAILED, State.DIVERGED);
        private static final Set<State> STARTING_SOON =
                Set.of(State.STARTING, State.STOPPED, State.STOPPING, State.RESTARTING, State.CRASHED);
        private static final Set<State> BROKEN = Set.of(State.START_FAILED, State.CRASHED, State.UNRESPONSIVE);

        private boolean proven() {
            return WITHOUT_A_DATABASE.contains(state) || starting() && standby();
        }

        /** It may have read its configuration already, and goes by that until the next change. */
        public boolean startsSoon() {
            return STARTING_SOON.contains(state);
        }

        /** It was stopped, and begins again in recovery. A database that crashed may go on as a primary. */
        boolean ended() {
            return state == State.STOPPED || starting() && standby();
        }

        boolean down() {
            return stopping() || state == State.STOPPED;
        }

        public boolean cloning() {
            return state == State.CLONING;
        }

        /** Patroni is making an empty database. */
        public boolean initializing() {
            return state == State.INITIALIZING;
        }

        public boolean stopping() {
            return state == State.STOPPING;
        }

        /** The same one, whose database has stopped since. */
        public Stopped over() {
            return new Stopped(name, State.STOPPED, "stopped", role, false);
        }

        public boolean starting() {
            return state == State.STARTING;
        }

        private boolean standby() {
            return role.filter(r -> r != Role.PRIMARY).isPresent();
        }
    }

    /** Patroni answers and has no data at all: it waits for a leader to clone from. */
    record Empty(String name) implements Member {}

    /** Its Pod has no running container, as the kubelet says: nothing can write there. */
    record Gone(String name) implements Member {}

    /**
     * Its container should run, but Patroni doesn't answer: it may be frozen, and go on where it stopped. {@code notBefore}: what runs
     * there was started no earlier. {@code operatorStalled}: the operator itself stalled while it waited, so the member may have answered.
     */
    record Silent(String name, String why, Instant notBefore, boolean operatorStalled) implements Member {
        public Silent(String name, String why, Instant notBefore) {
            this(name, why, notBefore, false);
        }

        public Silent(String name, String why) {
            this(name, why, Instant.EPOCH);
        }
    }

    /** What may be there, though nobody has seen it: it proves nothing, and nobody waits for it to come back. */
    record Unseen(String name) implements Member {}

    enum State {
        STARTING,
        STOPPING,
        STOPPED,
        RESTARTING,
        CRASHED,
        START_FAILED,
        CLONING,
        INITIALIZING,
        INIT_FAILED,
        /** It runs, but the engine can't query it. */
        UNRESPONSIVE,
        /** It is a primary that answers, but has been unable to commit for {@code databaseDownAfter}. */
        STALLED,
        /** It is a standby with WAL that its source doesn't have, and it can't be rewound. */
        DIVERGED,
        OTHER
    }

    enum Role {
        PRIMARY,
        /**
         * Still in recovery, and told to become primary, or about to be: it has the lock. PostgreSQL opens when it has replayed all, whatever becomes
         * of the lock and the configuration meanwhile; a long read query delays that without limit. Nobody can write there yet.
         */
        PROMOTING,
        STANDBY_LEADER,
        REPLICA
    }

    /** Whether Patroni's last try to start its database has failed. */
    default boolean failedToStart() {
        return this instanceof Stopped s && s.state() == State.START_FAILED;
    }

    /** Whether its database has crashed, doesn't start or refuses Patroni's sessions. A full disk does any of these. */
    default boolean broken() {
        return this instanceof Stopped s && Stopped.BROKEN.contains(s.state());
    }

    default boolean stalled() {
        return this instanceof Stopped s && s.state() == State.STALLED;
    }

    /** Whether nothing is known of it only because the operator stalled. That is no evidence against it. */
    default boolean missedInStall() {
        return this instanceof Silent s && s.operatorStalled();
    }

    default boolean promoting() {
        return running(Role.PROMOTING);
    }

    default boolean running(Role role) {
        return this instanceof Running r && r.role() == role;
    }

    /** Whether its database was seen to be a primary's, whatever Patroni calls it. */
    default boolean writes() {
        return running(Role.PRIMARY);
    }

    /** Whether its Patroni told of a database that may accept writes, now or without asking anybody again. */
    default boolean seenUp() {
        return switch (this) {
            case Running r -> r.role() == Role.PRIMARY || r.role() == Role.PROMOTING;
            case Stopped s -> !s.proven() && (s.state() == State.UNRESPONSIVE || !s.standby());
            case Empty _, Gone _, Silent _, Unseen _ -> false;
        };
    }

    /** True only when this member certainly accepted no writes when it was looked at, and won't by what it was told before. */
    default boolean certainlyReadOnly() {
        return switch (this) {
            case Running r -> r.role() != Role.PRIMARY && r.role() != Role.PROMOTING;
            case Stopped s -> s.proven();
            case Empty _, Gone _ -> true;
            case Silent _, Unseen _ -> false;
        };
    }
}
