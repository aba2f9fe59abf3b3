package dev.siaga.cli.doctor;

import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/**
 * Everything that is judged of one city of an estate. {@code timing} is the policy's; {@code commitsWait}: until other cities have them. {@code slots} are those that this city has to keep, by the city that
 * each is for. {@code conditions} are those of the policy and of the own city's CityCluster, by their types; {@code systems} PostgreSQL's system identifiers
 * by city, as far as they are known. {@code succession} is
 * who would come after the present primary. {@code unlabelled}: the Secrets that don't say yet what they are for. {@code renewal} is how long the operator takes to turn an answer of the quorum into a permit.
 * {@code hindered}: by a Service's name, why Siaga can't lead its clients. {@code ofTwoCities}: for whom commits wait, if the estate has two cities.
 */
public record Facts(
        String city,
        Timing timing,
        boolean commitsWait,

        Owner owner,
        Known<Operator> operator,
        Known<Rights> rights,
        Known<List<GuardPart>> guard,
        Known<Guards> guards,
        Known<Settings> settings,
        Known<List<Member>> members,
        List<Credentials> credentials,
        Known<List<Unlabelled>> unlabelled,
        Map<String, String> slots,
        Known<Budget> budget,
        Known<SortedMap<String, String>> hindered,
        Map<String, Condition> conditions,
        Map<String, String> systems,
        Known<Succession> succession,
        Known<Duration> skew,
        Known<Renewal> renewal,
        Known<Commits> commits,
        Known<Optional<LoadBalancer>> loadBalancer,
        List<String> placeholders,
        Optional<Estate.Commits> ofTwoCities,
        Optional<Known<CloudNativePg>> cloudNativePg,
        Failover failover,
        List<LogicalSlot> logicalSlots,
        List<Difference> differences) {
    /** @param refused whether the operator doesn't read the Secret until the command has labelled it */
    public record Unlabelled(String command, boolean refused) {}

    /** @param message how a city's PostgreSQL differs from the primary's, with the remedy after a colon */
    public record Difference(String city, String message, boolean unfit, boolean harmless) {}

    /** @param survives whether it would in every other city */
    public record LogicalSlot(String text, boolean survives) {}

    /**
     * @param canBeSynchronous false where the database's operator would undo synchronous replication
     * @param agents whether every member's Pod has the fencing agent
     */
    public record Failover(boolean alwaysWaitsForFence, boolean canBeSynchronous, boolean agents) {}

    /**
     * The city's Cluster, where CloudNativePG runs the database. Nothing of Patroni is judged then.
     *
     * @param unmet what it lacks, each with the remedy after a colon
     * @param withoutAgent its instances that run no fencing agent
     * @param tls empty if there is no such Cluster
     * @param others where each other city is reached
     */
    public record CloudNativePg(
            String cluster,
            List<String> unmet,
            List<String> withoutAgent,
            Optional<ClusterTls> tls,
            SortedMap<String, Estate.Upstream> others) {}

    /**
     * The operator that made the Patroni cluster.
     *
     * @param name None if it is nobody's that Siaga knows
     * @param refusal why Siaga can't work with it, with what to do instead
     * @param place where it keeps Patroni's timing, to follow "lower it"
     * @param toSet how a line of Patroni's configuration is set so that it lasts
     * @param missing the remedy for what its resource says otherwise than Siaga needs
     * @param apart how its users keep members on different Nodes
     * @param renames how its users give the members other names
     */
    public record Owner(
            String name,
            Optional<String> refusal,
            String place,
            UnaryOperator<String> toSet,
            Known<Optional<String>> missing,
            String apart,
            String renames) {
        boolean fencedByPatroni() {
            return name.equals("Crunchy");
        }
    }

    /** The operator's Deployment. */
    public record Operator(int wanted, int ready) {}

    /**
     * What the operator may not do, in the whole cluster or its own namespace, and in the estate's, with the command that
     * grants the latter. {@code everywhere}: it may work in any namespace as it does here.
     */
    public record Rights(List<String> missingInCluster, List<String> missingHere, String grant, boolean everywhere) {}

    /** One object of the fence, and how it stands. */
    public record GuardPart(String name, State state) {
        /** As it must be, or not; deleted by somebody and kept in force by Siaga; or not made yet, since a dry run adopts no estate. */
        public enum State {
            STANDS,
            KEPT,
            MISSING,
            EDITED,
            AWAITED
        }
    }

    /**
     * The permanent physical slots of Patroni's configuration.
     *
     * @param everywhere those that a standby city makes as well, where nobody reads from them
     * @param bounded whether a slot that nobody reads from may hold only so much
     * @param logical the permanent logical slots; empty if {@code wal_level} allows no logical slot at all
     */
    public record Slots(Set<String> kept, Set<String> everywhere, boolean bounded, Optional<List<String>> logical) {}

    /** What becomes of a member's data when Patroni can't rewind it. */
    public enum FailedRewind {
        KEPT,
        DELETED,
        /** Deleted, unless the source is another database. */
        GUARDED,
        /** Deleted without the guard scripts, if Patroni finds that it can't rewind at all. */
        UNGUARDED
    }

    /**
     * The guards in the database's Pods.
     *
     * @param wanted whether the policy says {@code discard: Keep}
     * @param configured whether Patroni's dynamic configuration runs guard-rewind.sh
     * @param outdated whether their ConfigMap has other programs than this version ships
     * @param unmounted the members that neither mount that ConfigMap nor have run the guards
     * @param unproven the members in which no guards that keep WAL have run
     */
    public record Guards(
            boolean wanted, boolean configured, boolean outdated, List<String> unmounted, List<String> unproven) {}

    /** Patroni's dynamic configuration. */
    public record Settings(
            Timing.LockTiming timing,
            boolean failsafe,
            boolean paused,
            boolean synchronous,
            boolean rewinds,
            FailedRewind failedRewind,
            boolean logsHints,
            boolean removedHook,
            Slots slots) {}

    /** One Pod of the city's Patroni cluster. {@code apart}: its affinity forbids another one at its place. {@code groupWritable}: the kubelet makes its data folder writable for the group at each start, and nothing in the Pod undoes that. {@code postgres}: PostgreSQL's major version, if it matters and Patroni has told it. */
    public record Member(
            String name,
            Optional<String> version,
            Optional<String> place,
            boolean apart,
            boolean ready,
            boolean groupWritable,
            OptionalInt postgres) {
        /** Whether its Patroni is one of 4.1 that doesn't drop an invalidated slot. Earlier ones are refused anyway. */
        public boolean keepsLostSlots() {
            return keepsLostSlots(version);
        }

        public static boolean keepsLostSlots(Optional<String> version) {
            return version.filter(number -> number.matches("4\\.1\\.[0-3](\\D.*)?"))
                    .isPresent();
        }
    }

    /** A Secret that the CityCluster names, which of the keys it must have are missing, and whether the operator may read it. */
    public record Credentials(String secret, Known<Optional<List<String>>> missing, Known<Boolean> granted) {}

    /** The PodDisruptionBudgets of the member that has most. Budgets that select different members do no harm. */
    public record Budget(List<String> names) {}

    /** A condition as its operator wrote it. */
    public record Condition(String status, String reason, String message) {
        boolean fails() {
            return "False".equals(status);
        }
    }

    /**
     * What there is to come after the primary.
     *
     * @param timelineTold whether this city says on which timeline it stands, without which it is never promoted
     * @param nobody why no city would be primary if the present one were lost; empty when one would
     */
    public record Succession(boolean timelineTold, Optional<String> nobody) {}

    /**
     * What commits wait for, or would wait for, with the primary in this city.
     *
     * @param ways how long the way to each other city takes, in words; without those that nobody has measured
     * @param silent the primary's city, if its database has never answered this one's operator
     * @param silentStandbys the other cities of which that is true
     * @param cost the way to the last city that is needed, in words; empty while too few are known
     */
    public record Commits(
            SortedMap<String, String> ways, List<String> silent, List<String> silentStandbys, Optional<String> cost) {}

    /**
     * The Service at this city's streaming address.
     *
     * @param sources the networks that it admits; empty if it admits all
     * @param internal whether it has a known cloud's annotation for an internal load balancer, or a private address
     * @param otherPort its port for PostgreSQL, if the CityCluster names one that it doesn't have
     * @param leader whether it selects the member that leads and no other
     */
    public record LoadBalancer(
            String name, List<String> sources, boolean internal, Optional<Integer> otherPort, boolean leader) {}

    boolean awaitsAdoption() {
        return guard instanceof Known.Seen<List<GuardPart>>(List<GuardPart> parts)
                && parts.stream().anyMatch(part -> part.state() == GuardPart.State.AWAITED);
    }

    /** How many renewals were measured, how long they took on average, and how many took longer than a bound. */
    public record Renewal(long count, Duration average) {}
}
