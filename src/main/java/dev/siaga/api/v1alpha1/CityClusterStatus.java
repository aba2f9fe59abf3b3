package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** What is known of a city: observed in the city itself, read from its beacon elsewhere. Rebuilt from nothing after a restore. */
public record CityClusterStatus(
        @JsonPropertyDescription("The generation of the spec that this status describes.")
        Long observedGeneration,

        @JsonPropertyDescription("Primary, Standby, ReadOnly (no leader, not standby) or Unknown.")
        String role,

        @JsonPropertyDescription("Healthy members of all members, such as 2/2.")
        String members,

        @JsonPropertyDescription(
                "Whose operator made the city's Patroni cluster, such as Zalando; None where it is nobody's that Siaga knows.")
        String maker,

        @JsonPropertyDescription("PostgreSQL's timeline.") Long timeline,

        @JsonPropertyDescription(
                "Position in the write-ahead log as PostgreSQL prints it: written on a primary, received elsewhere.")
        String position,

        @JsonPropertyDescription(
                "Replication lag in bytes: how far the WAL that this city has replayed is behind the primary city's last known position.")
        Long lagBytes,

        @JsonPropertyDescription(
                "How old the data may be that this city's readers see, in seconds: since when the primary's known position has been beyond what this city has replayed, counted at the place that shows it. Known to within two renewals; absent until positions have been followed for long enough.")
        Long lagSeconds,

        @JsonPropertyDescription("PostgreSQL's system identifier: equal in all cities of an estate.")
        String systemIdentifier,

        @JsonPropertyDescription("Until when this city has the primary role (RFC 3339), if it does.")
        String permitUntil,

        @JsonPropertyDescription(
                "When this city was last polled, or sent a heartbeat (RFC 3339). Updated at most every half minute while nothing changes.")
        String lastSeen,

        @JsonPropertyDescription("What was done about members that share a place; absent while none do.")
        Placement placement,

        @JsonPropertyDescription("The same for instances of services, of those kinds of which any do.")
        List<ServicePlacement> servicePlacement,

        @JsonPropertyDescription("The city's services, as many as are known.")
        List<Service> services,

        @JsonPropertyDescription(
                "The round-trip times from this city to the others, measured while PostgreSQL answered at their streaming addresses. With synchronous replication a commit waits for the nearest.")
        @Size(max = 7)
        List<Way> ways,

        @JsonPropertyDescription(
                "Reachable: the city is polled or sends heartbeats. Fenceable: fencing works there, so it may become primary. Placed: no two members of its Patroni cluster share a place. ServicesAvailable: the users of every service are served, here or elsewhere; of another city: its own instances serve. Replicating: its replication lag is within the RPO. With spec.capacity CapacityHeadroom: its requests are within its capacity, and the other cities could take them; Responsive: its p95 is within its bound. With spec.streaming.linkMegabitsPerSecond LinkHeadroom: the WAL fits through its network link. With spec.backups BackupFresh. With spec.reporting ReportingAvailable. With spec.costs CostsKnown. Unknown is what couldn't be measured. Reported only for the operator's own city: ServicesPlaced: the main and the backup instances of each service are on as many Nodes as there are for them. Budgeted: which PodDisruptionBudgets keep enough of them running. ServicesScaled, where a service has scale: there are as many replicas as the users who come need.")
        List<Condition> conditions,

        @JsonPropertyDescription("What a day of the city costs as it runs now; absent while nobody knows.")
        Costs costs) {

    /** A day's costs, in the city's own currency. */
    public record Costs(
            @JsonPropertyDescription("The currency of all amounts here.")
            String currency,

            @JsonPropertyDescription("Everything in the city's cluster.")
            Double perDay,

            @JsonPropertyDescription("The members of its Patroni cluster.")
            Double database,

            @JsonPropertyDescription("The instances of each service.")
            List<ServiceCost> services,

            @JsonPropertyDescription(
                    "What being primary adds, or would add: the WAL that is sent to the other cities. A switchover changes the costs by the difference of two cities.")
            Double leading) {}

    /** One service's costs. */
    public record ServiceCost(
            @JsonPropertyDescription("Name of the service.") String name,

            @JsonPropertyDescription("What a day of its instances costs.")
            Double perDay) {}

    /** The way to another city. */
    public record Way(
            @JsonPropertyDescription("The other city.") String city,

            @JsonPropertyDescription(
                    "The round-trip time, such as 12ms; absent until PostgreSQL has answered, which it does where the primary is.")
            String roundTrip) {}

    /** What was done about Pods that share a place. */
    public record Placement(
            @JsonPropertyDescription("Since when they do (RFC 3339).")
            String since,

            @JsonPropertyDescription("How many were evicted for it.")
            Integer evictions,

            @JsonPropertyDescription("When the last of them was (RFC 3339).")
            String lastEviction,

            @JsonPropertyDescription("How many Pods more there were then than places they were in.")
            Integer surplus) {}

    /** What was done about the instances of one kind. */
    public record ServicePlacement(
            @JsonPropertyDescription("The service and the kind, such as shop-main.")
            String name,

            @JsonPropertyDescription("What was done about them.")
            Placement placement) {}

    /** One service of the city. */
    public record Service(
            @JsonPropertyDescription("Name of the service.") String name,

            @JsonPropertyDescription("Main, Backup or None: which of the city's own instances work.")
            String serving,

            @JsonPropertyDescription(
                    "Main, Backup, Nowhere, or the city whose gateway they go to: where this city's users are sent. Reported only for the operator's own city.")
            String route,

            @JsonPropertyDescription("Since when they are sent there (RFC 3339).")
            String since,

            @JsonPropertyDescription("Why they are sent there, and what would change that.")
            String message) {}
}
