package dev.siaga.rules.failover.model;

import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a city says of itself at the quorum, for as long as its session lives. {@code fencedEpoch}: this city certainly accepts no writes
 * under that epoch or an earlier one. {@code ineligibleReason} is why it can't be relied on, its fence or its promotion. Timeline and position are those of its furthest
 * running member; {@code permitEpoch} is the epoch of its permit: its data comes from the holders up to that one. {@code highestHolder} held the
 * highest epoch, as far as this city knows. {@code leader} is the member that is primary there, or would become it.
 * {@code unreplayed} is by how many bytes the oldest data that its readers get is behind that position.
 * {@code declared} are the cities that its own policy names; none if it doesn't say.
 */
public record Heartbeat(
        City city,
        Role role,
        int members,
        int healthy,
        Optional<String> systemIdentifier,
        long timeline,
        Lsn position,
        long permitEpoch,
        Duration fenceGrace,
        long fencedEpoch,
        long highestEpoch,
        Optional<String> ineligibleReason,
        Standing standing,
        Optional<City> highestHolder,
        Optional<String> leader,
        Optional<WalReceiverStopped> receiverStopped,
        long unreplayed,
        List<City> declared) {

    /** Of a city of which nothing else is known. */
    public Heartbeat(
            City city,
            Role role,
            int members,
            int healthy,
            Optional<String> systemIdentifier,
            long timeline,
            Lsn position,
            long permitEpoch,
            Duration fenceGrace,
            long fencedEpoch,
            long highestEpoch,
            Optional<String> ineligibleReason) {
        this(
                city,
                role,
                members,
                healthy,
                systemIdentifier,
                timeline,
                position,
                permitEpoch,
                fenceGrace,
                fencedEpoch,
                highestEpoch,
                ineligibleReason,
                Standing.SOUND,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                List.of());
    }

    /** As what a city's Patroni cluster runs. */
    public enum Role {
        PRIMARY,
        STANDBY,
        READ_ONLY,
        UNKNOWN
    }

    /** Whether a city's services work, all taken together. */
    public enum Services {
        /** The city has none, or nobody has looked for long enough. */
        UNKNOWN,
        /** At least one works, and they were not all down lately. */
        WORKING,
        /** None works at the moment. */
        FAILING,
        /** None has worked for as long as the policy allows, nor long enough since to count on it. */
        DOWN
    }

    /** Whether a city's PostgreSQL would work as primary. */
    public enum Fitness {
        /** Its operator is of a version that doesn't compare cities, and so doesn't rank by this either. */
        UNTOLD,
        /** Nothing is known against it. */
        FIT,
        /** It would fail, or corrupt indexes. {@link Standing#degraded} says why. */
        UNFIT
    }

    /**
     * How a city stands beside its database. {@code crowded} says which members share a place, if any do; {@code degraded} what else makes the
     * estate weaker while its writes are safe. {@code failedAsPrimary}: it won the last epoch, and none of its members became primary in it, or its
     * API server was too slow to keep the permit. {@code unsteady}: it stands by, and doesn't stream or is about to break its stream.
     * {@code primaryUnreachable}: it doesn't stream, and the primary's address hasn't answered it for a while.
     * {@code diverged}: it has WAL that the primary lacks, and waits until commits don't wait for it.
     */
    public record Standing(
            Optional<String> crowded,
            Services services,
            List<String> degraded,
            boolean failedAsPrimary,
            boolean unsteady,
            boolean witnessDown,
            boolean primaryUnreachable,
            boolean diverged,
            Fitness fitness) {
        /** Nothing is known to be wrong. */
        public static final Standing SOUND = new Standing(Optional.empty(), List.of());

        private static final int MOST = 8;

        public Standing {
            degraded = List.copyOf(degraded.size() > MOST ? degraded.subList(0, MOST) : degraded);
        }

        /** Of a city that has not failed to become primary, nor to stream. */
        public Standing(Optional<String> crowded, Services services, List<String> degraded) {
            this(crowded, services, degraded, false, false, false, false, false, Fitness.UNTOLD);
        }

        /** Of a city whose services nobody knows. */
        public Standing(Optional<String> crowded, List<String> degraded) {
            this(crowded, Services.UNKNOWN, degraded);
        }

        /** The same, of a city that has balked or not. */
        public Standing failedAsPrimary(boolean has) {
            return new Standing(
                    crowded, services, degraded, has, unsteady, witnessDown, primaryUnreachable, diverged, fitness);
        }

        /** The same, of a city whose stream is unsteady or not. */
        public Standing unsteady(boolean is) {
            return new Standing(
                    crowded,
                    services,
                    degraded,
                    failedAsPrimary,
                    is,
                    witnessDown,
                    primaryUnreachable,
                    diverged,
                    fitness);
        }

        /** The same, of a city that can't reach the witness, or can. */
        public Standing witnessDown(boolean is) {
            return new Standing(
                    crowded, services, degraded, failedAsPrimary, unsteady, is, primaryUnreachable, diverged, fitness);
        }

        public Standing primaryUnreachable(boolean is) {
            return new Standing(
                    crowded, services, degraded, failedAsPrimary, unsteady, witnessDown, is, diverged, fitness);
        }

        public Standing diverged(boolean is) {
            return new Standing(
                    crowded,
                    services,
                    degraded,
                    failedAsPrimary,
                    unsteady,
                    witnessDown,
                    primaryUnreachable,
                    is,
                    fitness);
        }

        public Standing fitness(Fitness now) {
            return new Standing(
                    crowded,
                    services,
                    degraded,
                    failedAsPrimary,
                    unsteady,
                    witnessDown,
                    primaryUnreachable,
                    diverged,
                    now);
        }

        public boolean unfit() {
            return fitness == Fitness.UNFIT;
        }

        public boolean servicesDown() {
            return services == Services.DOWN;
        }
    }

    public boolean canBePromoted() {
        return healthy > 0 && showsLog() && ineligibleReason.isEmpty();
    }

    /** The position that all readers of this city see. A failover goes by {@link #position}: a promotion replays the rest. */
    public Lsn replayed() {
        return position.minus(unreplayed);
    }

    /** The same, said by a city whose replay is so many bytes behind. */
    public Heartbeat unreplayed(long bytes) {
        return new Heartbeat(
                city,
                role,
                members,
                healthy,
                systemIdentifier,
                timeline,
                position,
                permitEpoch,
                fenceGrace,
                fencedEpoch,
                highestEpoch,
                ineligibleReason,
                standing,
                highestHolder,
                leader,
                receiverStopped,
                bytes,
                declared);
    }

    /** The same, said by a city whose policy names these cities. */
    public Heartbeat declaring(List<City> cities) {
        return new Heartbeat(
                city,
                role,
                members,
                healthy,
                systemIdentifier,
                timeline,
                position,
                permitEpoch,
                fenceGrace,
                fencedEpoch,
                highestEpoch,
                ineligibleReason,
                standing,
                highestHolder,
                leader,
                receiverStopped,
                unreplayed,
                cities);
    }

    /** Without a running database nothing is known of a city's data. */
    public boolean showsLog() {
        return role != Role.UNKNOWN;
    }

    /** The same, said by a city that has proved its fence under an epoch. */
    public Heartbeat fenced(long epoch) {
        return with(Math.max(fencedEpoch, epoch), standing, highestHolder, leader, receiverStopped);
    }

    /** The same, said by a city that stands like this. */
    public Heartbeat standing(Standing now) {
        return with(fencedEpoch, now, highestHolder, leader, receiverStopped);
    }

    /** The same, said by a city that knows who held the highest epoch, or doesn't. */
    public Heartbeat highestHolder(Optional<City> holder) {
        return with(fencedEpoch, standing, holder, leader, receiverStopped);
    }

    /** The same, said by a city where this member is, or would become, primary, and which has sealed itself off or not. */
    public Heartbeat receiving(Optional<String> member, Optional<WalReceiverStopped> stoppedReceiving) {
        return with(fencedEpoch, standing, highestHolder, member, stoppedReceiving);
    }

    private Heartbeat with(
            long fenced,
            Standing stands,
            Optional<City> holder,
            Optional<String> member,
            Optional<WalReceiverStopped> stoppedReceiving) {
        return new Heartbeat(
                city,
                role,
                members,
                healthy,
                systemIdentifier,
                timeline,
                position,
                permitEpoch,
                fenceGrace,
                fenced,
                highestEpoch,
                ineligibleReason,
                stands,
                holder,
                member,
                stoppedReceiving,
                unreplayed,
                declared);
    }
}
