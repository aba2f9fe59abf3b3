package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/**
 * Who the cities are, how fast a loss must be noticed, and what may be lost. Durations are text such as {@code 8s} or {@code 1m30s}. The
 * rules that relate fields to each other stand here as CEL, so that a policy that can't work is never stored.
 */
@ValidationRule(
        value = "self.cities.size() >= 3 || self.cities.size() == 2 && has(self.witness)",
        message =
                "cities must name at least three cities, or two cities and a witness: with fewer, no majority survives the loss of one")
@ValidationRule(
        value = "self.cities.size() % 2 == 1 || has(self.witness)",
        message =
                "cities must name an odd number of cities, unless there is a witness: set witness, or add or remove a city")
@ValidationRule(
        value = "!has(self.witness) || self.cities.size() % 2 == 0",
        message =
                "witness is only for an even number of cities: remove it, because an odd number has a majority without it")
@ValidationRule(
        value = "!has(self.witness) || !(self.witness in self.cities)",
        message = "witness must not be one of cities: name a third place, which doesn't fail together with a city")
@ValidationRule(
        value = "self.cities.all(c, self.cities.exists_one(d, d == c))",
        message = "cities names a city twice: list each city once")
@ValidationRule(
        value = "self.preferredPrimary in self.cities",
        message = "preferredPrimary is not one of cities: name a listed city, or add it to cities")
@ValidationRule(
        value = "!has(self.switchover) || self.switchover.to in self.cities",
        message = "switchover.to is not one of cities: name a listed city")
@ValidationRule(
        value = "!has(self.publicNames) || self.publicNames.names.all(n, !has(n.city) || n.city in self.cities)",
        message = "publicNames gives a name to a city that is not one of cities: name a listed city")
@ValidationRule(
        value = "duration(self.rto) > duration('0s')",
        message = "rto must be more than zero: no failover takes no time; 3m is usual")
@ValidationRule(
        value = "duration(self.rpo) > duration('0s')",
        message =
                "rpo must be more than zero: 10s is usual; to lose no acknowledged write, set replication: Synchronous")
@ValidationRule(
        value =
                "has(self.cloudNativePG) || duration(self.lease.duration) >= duration(self.lease.renewEvery) + duration(self.lease.margin) + duration(self.patroni.retryTimeout)",
        message =
                "lease.duration is shorter than Patroni's timing allows: it must be at least lease.renewEvery + lease.margin + patroni.retryTimeout, so that a pause which Patroni tolerates doesn't cause a failover")
@ValidationRule(
        value =
                "!has(self.cloudNativePG) || duration(self.lease.duration) >= duration(self.lease.renewEvery) + duration(self.lease.margin) + duration(self.cloudNativePG.retryTimeout)",
        message =
                "lease.duration must be at least lease.renewEvery + lease.margin + cloudNativePG.retryTimeout: raise it, or lower the others")
@ValidationRule(
        value =
                "duration(self.patroni.ttl) >= duration(self.patroni.loopWait) + duration(self.patroni.retryTimeout) + duration(self.patroni.retryTimeout)",
        message =
                "patroni.ttl must be at least patroni.loopWait + 2 * patroni.retryTimeout, as Patroni itself demands: raise ttl or lower the others")
@ValidationRule(
        value =
                "duration(self.servicesDownAfter) >= duration('1s') && duration(self.servicesDownAfter) <= duration('24h')",
        message =
                "servicesDownAfter must lie between 1s and 24h: users must not leave the city for a single lost answer")
@ValidationRule(
        value =
                "duration(self.servicesBackAfter) >= duration('1s') && duration(self.servicesBackAfter) <= duration('24h')",
        message =
                "servicesBackAfter must lie between 1s and 24h: without it, what comes and goes would take users along")
public record FailoverPolicySpec(
        @Required
        @Size(min = 1, max = 7)
        @JsonPropertyDescription(
                "The cities of the estate: an odd number from three on, or an even number and a witness. Each is the name of a CityCluster in the same namespace. The order breaks ties when a new primary is chosen. A city that is added or removed here counts once all cities agree: see the condition CitiesAgreed.")
        List<@Size(min = 1, max = 32) @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$") String> cities,

        @Size(min = 1, max = 32)
        @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$")
        @JsonPropertyDescription(
                "With two, four or six cities: the place that runs one more member of the quorum, but no database and no operator. Its etcd member has this name.")
        String witness,

        @Required @Size(max = 32) @JsonPropertyDescription("The city that is primary when nothing is wrong.")
        String preferredPrimary,

        @Default("3m")
        @Size(min = 2, max = 16)
        @Pattern(FailoverPolicySpec.DURATION)
        @JsonPropertyDescription(
                "Recovery time objective: how long writes may be impossible. A failover that took longer is reported.")
        String rto,

        @Default("10s")
        @Size(min = 2, max = 16)
        @Pattern(FailoverPolicySpec.DURATION)
        @JsonPropertyDescription(
                "Recovery point objective: at most how many seconds of acknowledged writes a failover may lose. That includes the replication lag, and what the primary acknowledges in a network partition until its operator stops the commits. The condition RpoCovered says whether the timeouts can keep it.")
        String rpo,

        @Min(0)
        @JsonPropertyDescription(
                "A further bound on the same loss, in bytes of WAL between the last known position of the primary and the candidate. Left out: only rpo counts.")
        Long rpoBytes,

        @Default("Hold")
        @Pattern("^(Hold|Promote)$")
        @JsonPropertyDescription(
                "What to do when even the best candidate has more replication lag than the RPO allows. Hold: stay read-only and open an Incident. Promote: go on and report the loss.")
        String onRpoBreach,

        @Default("Asynchronous")
        @Pattern("^(Asynchronous|Synchronous)$")
        @JsonPropertyDescription(
                "The replication mode between cities. Asynchronous: a failover may lose the last writes. Synchronous: each commit waits until half of all cities, rounded down, have received it. No failover then loses an acknowledged write, and each commit takes one more network round trip.")
        String replication,

        @Default("Wait")
        @Pattern("^(Wait|Degrade)$")
        @JsonPropertyDescription(
                "What a synchronous estate does when too few other cities receive its commits. Wait: commits wait until enough do. Degrade: replication is asynchronous until then.")
        String onReplicasLost,

        @Default(FailoverPolicySpec.LEASE)
        @JsonPropertyDescription("How long the primary role lasts, and how often it is renewed.")
        Lease lease,

        @Default(FailoverPolicySpec.PATRONI)
        @JsonPropertyDescription(
                "The timing that Patroni is configured with in every city. Without the fencing agent, a city whose Patroni is slower than this may not become primary.")
        PatroniTiming patroni,

        @JsonPropertyDescription(
                "For cities that run CloudNativePG: the timing of their fencing agents. It takes the place of patroni. Left out: a retryTimeout of 5s.")
        AgentTiming cloudNativePG,

        @Default("{}") @JsonPropertyDescription("When the old primary counts as certainly fenced.")
        PolicyFence fence,

        @Default("30s")
        @Size(min = 2, max = 16)
        @Pattern(FailoverPolicySpec.DURATION)
        @JsonPropertyDescription(
                "How long the primary city's Patroni cluster may be without a running primary, its own failover included, before the city releases the primary role. If a failover follows the previous one within four times this duration, the duration doubles, up to eightfold. That prevents endless failovers when the databases of all cities fail.")
        String databaseDownAfter,

        @Default("{}") @JsonPropertyDescription("How the members of each city's Patroni cluster are kept apart.")
        Placement placement,

        @Default("3m")
        @Size(min = 2, max = 16)
        @Pattern(FailoverPolicySpec.DURATION)
        @JsonPropertyDescription(
                "How long all instances of a service, main and backup, may be down before the city's users are sent to another city. Counts for onServicesDown as well.")
        String servicesDownAfter,

        @Default("1m")
        @Size(min = 2, max = 16)
        @Pattern(FailoverPolicySpec.DURATION)
        @JsonPropertyDescription(
                "How long a better instance must have worked without a break before users go back to it, so that an unstable instance doesn't get them.")
        String servicesBackAfter,

        @Default("ReadOnly")
        @Pattern("^(ReadOnly|MovePrimary)$")
        @JsonPropertyDescription(
                "What to do when all services of the primary city have been down for servicesDownAfter. ReadOnly: its database refuses writes until one works again, and its users read in the nearest city. MovePrimary: the primary moves to the nearest city whose services work, by a switchover, at most once after each change of primary and not before coolDown has passed.")
        String onServicesDown,

        @Default("false")
        @JsonPropertyDescription(
                "True pauses failovers, switchovers, rewinds and deletions: what would have been done is shown in status and as an Event. Leases go on being renewed, so the primary keeps working.")
        Boolean paused,

        @JsonPropertyDescription("A request for a switchover. Each id is carried out once.")
        Switchover switchover,

        @Default("Manual")
        @Pattern("^(Manual|Automatic)$")
        @JsonPropertyDescription(
                "Whether the primary returns to preferredPrimary by itself, by a switchover, once that city is a standby again and the cool-down has passed. Manual: ask with switchover.")
        String failback,

        @Default("10m")
        @Size(min = 2, max = 16)
        @Pattern(FailoverPolicySpec.DURATION)
        @JsonPropertyDescription(
                "How long after a change of primary no automatic failback happens. It never holds up a failover from a primary that dies.")
        String coolDown,

        @Default("false")
        @JsonPropertyDescription(
                "True changes nothing anywhere: what would be done is shown in status and as an Event. An estate that Siaga already manages keeps its leases, and its -rw and -ro Services go on following its database.")
        Boolean dryRun,

        @JsonPropertyDescription(
                "Names by which users outside of the clusters find the estate. Siaga writes a DNSEndpoint for ExternalDNS in each city. Left out: none.")
        PublicNames publicNames,

        @Pattern("^(Keep|Ask|Delete)$")
        @JsonPropertyDescription(
                "What Siaga does before it rewinds a member or deletes its data. Keep, also if left out: it keeps a copy and goes on, and asks only if no copy can be made. Ask: it waits for kubectl siaga discard. Delete: it goes on without a copy. A pause holds all of these acts.")
        String discard) {

    /** Durations as people write them: days alone, or the units h, m, s, ms, largest first, down to a millisecond. */
    public static final String DURATION =
            "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$";

    // A default is judged by the rules before the defaults inside it are filled in: it must be whole.
    static final String LEASE = "{\"duration\": \"15s\", \"renewEvery\": \"3s\", \"margin\": \"2s\"}";
    static final String PATRONI = "{\"ttl\": \"30s\", \"loopWait\": \"10s\", \"retryTimeout\": \"10s\"}";

    /** How long a city holds primacy after its last proof, and how often it proves it. */
    @ValidationRule(
            value = "duration(self.duration) >= duration('5s') && duration(self.duration) <= duration('5m')",
            message =
                    "lease.duration must lie between 5s and 5m: shorter is lost to an election of the quorum, longer keeps an estate without writes")
    @ValidationRule(
            value = "duration(self.renewEvery) >= duration('500ms')",
            message = "lease.renewEvery must be at least 500ms")
    @ValidationRule(
            value = "duration(self.margin) >= duration('1s')",
            message = "lease.margin must be at least 1s: it covers the difference of clocks inside a city")
    @ValidationRule(
            value = "(duration(self.duration) - duration(self.margin)).getMilliseconds() % 1000 == 0",
            message =
                    "lease.duration - lease.margin must be a whole number of seconds: the permit's Lease counts in seconds")
    public record Lease(
            @Default("15s")
            @Size(min = 2, max = 16)
            @Pattern(FailoverPolicySpec.DURATION)
            @JsonPropertyDescription(
                    "How long the primary role lasts without a renewal. A city that can't renew stops accepting writes before another may be promoted.")
            String duration,

            @Default("3s")
            @Size(min = 2, max = 16)
            @Pattern(FailoverPolicySpec.DURATION)
            @JsonPropertyDescription("How often the primary city renews it, and each city sends a heartbeat.")
            String renewEvery,

            @Default("2s")
            @Size(min = 2, max = 16)
            @Pattern(FailoverPolicySpec.DURATION)
            @JsonPropertyDescription(
                    "How much earlier the permit inside the city expires than the quorum's lease can: the largest difference allowed between the clocks of the operator and of Patroni in one city.")
            String margin) {}

    /** Patroni's dynamic configuration as far as the fence depends on it. */
    @ValidationRule(
            value =
                    "duration(self.ttl) >= duration('20s') && duration(self.loopWait) >= duration('1s') && duration(self.retryTimeout) >= duration('3s')",
            message = "Patroni accepts no ttl below 20s, loopWait below 1s or retryTimeout below 3s: raise it")
    public record PatroniTiming(
            @Default("30s")
            @Size(min = 2, max = 16)
            @Pattern(FailoverPolicySpec.DURATION)
            @JsonPropertyDescription("Patroni's ttl.")
            String ttl,

            @Default("10s")
            @Size(min = 2, max = 16)
            @Pattern(FailoverPolicySpec.DURATION)
            @JsonPropertyDescription("Patroni's loop_wait.")
            String loopWait,

            @Default("10s")
            @Size(min = 2, max = 16)
            @Pattern(FailoverPolicySpec.DURATION)
            @JsonPropertyDescription("Patroni's retry_timeout.")
            String retryTimeout) {}

    /** No two members of one Patroni cluster may fail together. */
    public record Placement(
            @Default("kubernetes.io/hostname")
            @Size(min = 1, max = 316)
            @Pattern("^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$")
            @JsonPropertyDescription(
                    "The Node label that names a failure domain. No two members may be in the same one.")
            String topologyKey,

            @Default("1")
            @Min(1)
            @Max(15)
            @JsonPropertyDescription(
                    "How many members of a city a drain or an eviction must leave running. Siaga keeps a PodDisruptionBudget that says so, unless the members have one already.")
            Integer minAvailable,

            @Default("Evict")
            @Pattern("^(Evict|Report)$")
            @JsonPropertyDescription(
                    "What is done about members that share a place. Evict: one that can be spared is evicted through the Eviction API, which honours budgets, while all others work and a Node has room. Report: it is only said.")
            String repair) {}

    /** A move asked for by a human or a pipeline. */
    public record Switchover(
            @Required @Size(min = 1, max = 32) @JsonPropertyDescription("The city that shall be primary.")
            String to,

            @Required
            @Size(min = 1, max = 63)
            @JsonPropertyDescription(
                    "Any text that is new for each request: a request with a known id is not repeated.")
            String id,

            @JsonPropertyDescription(
                    "Whether to go on although logical replication slots are lost whose consumers have unread changes. Left out: the switchover waits.")
            Boolean acceptSlotLoss) {}
}
