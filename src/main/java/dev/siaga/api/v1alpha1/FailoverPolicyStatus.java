package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the operator of this city knows of the estate, what it decided last and why, and how earlier moves went. */
public record FailoverPolicyStatus(
        @JsonPropertyDescription("The generation of the spec that this status describes.")
        Long observedGeneration,

        @JsonPropertyDescription(
                "The city that has the primary role, as this city sees it; absent when nobody does or the quorum can't be asked.")
        String holder,

        @JsonPropertyDescription(
                "The city that held the highest epoch this city has seen, kept in case the quorum loses its data.")
        String lastHolder,

        @JsonPropertyDescription("The highest epoch this city has seen. It grows by one with every change of primary.")
        Long epoch,

        @JsonPropertyDescription(
                "The cluster ID of the quorum that this city uses. If a starting operator finds another ID, the quorum was created again or restored from a backup. It then waits for a heartbeat from every city.")
        @Size(max = 64)
        String quorumID,

        @JsonPropertyDescription(
                "Adopting, Primary, Standby, Fencing, AwaitingFence, Promoting, Rejoining, Recloning, Switching, ReadOnly, Paused or Invalid: what this city is doing.")
        String phase,

        @JsonPropertyDescription(
                "Readiness of the estate: Normal, Siaga 3 (degraded, writes are safe), Siaga 2 (one more failure stops writes or loses more than the RPO), Siaga 1 (writes stopped or data at risk).")
        String level,

        @JsonPropertyDescription("Why the level is not Normal.") @Size(max = 16)
        List<String> levelReasons,

        @JsonPropertyDescription("Since when the level is what it is (RFC 3339).")
        String levelSince,

        @JsonPropertyDescription(
                "The last ten levels as this city saw them, newest first. Normal is listed too, and shows when the estate recovered.")
        @Size(max = 10)
        List<LevelEntry> levelHistory,

        @JsonPropertyDescription("What was decided last, and why.")
        Decision lastDecision,

        @JsonPropertyDescription("The id of the last switchover that was carried out or given up.")
        String switchoverId,

        @JsonPropertyDescription("The last ten changes of epoch, and ten outages that began no epoch, newest first.")
        @Size(max = 20)
        List<Move> history,

        @JsonPropertyDescription(
                "What would be decided if a city were lost now, for each city and the witness; absent while the quorum can't be asked. The next primary is calculated again every half minute.")
        @Size(max = 7)
        List<Loss> ifLost,

        @JsonPropertyDescription("What this city publishes of spec.publicNames; absent while that is nothing.")
        @Size(max = 64)
        List<PublishedName> publicNames,

        @JsonPropertyDescription(
                "The replication mode that is in effect, whatever the spec asks for; absent while the quorum can't be asked.")
        Replication replication,

        @JsonPropertyDescription("Data that Siaga would rewind or delete in this city; absent unless that waits.")
        PendingDiscard discard,

        @JsonPropertyDescription(
                "The copies that were kept in this city before data was rewound or deleted, newest first.")
        List<KeptCopy> copies,

        @JsonPropertyDescription(
                "Whether clients can write, whether a failover is possible, and the open incidents of other cities; absent while the operator doesn't run the estate.")
        EstateSummary summary,

        @JsonPropertyDescription(
                "The primary's logical replication slots, and those that were lost lately. The fencing agent reports them.")
        @Size(max = LogicalSlot.MOST)
        List<LogicalSlot> logicalSlots,

        @JsonPropertyDescription(
                "How each city's PostgreSQL differs from the primary's; without the cities that haven't reported. It is up to a minute old.")
        @Size(max = 7)
        List<ComparedCity> comparison,

        @JsonPropertyDescription(
                "Ready: the estate has one writing primary and streaming standbys. Valid: the spec and its CityClusters are valid. QuorumReachable. QuorumSpread: no one city has so many members of the quorum that its loss takes the majority, and the witness answers. CitiesAgreed: spec.cities is in force, and the same in every city. QuorumSound: the quorum's members answer, have users and space, raise no alarm and are new enough, and nothing there is too long to be Siaga's. Fenced: fencing works in this city, so it is True on a healthy primary too. ShardAssigned, if shards are used: the shard that the namespace's label names runs the estate. FreezeCovered and PromotionCovered: the fencing agents guard every member, so a primary or a promotion stops even if the engine is frozen and the operator is dead. WritesOpen: nothing in Patroni's configuration closes writes here. Synchronous, while spec.replication asks for that: PostgreSQL is seen to make commits wait, so no failover loses an acknowledged write. CitiesCompatible: every city has the settings, extensions, collations and disk that a primary needs. LoginsAccepted: each member's next replication connection would be accepted. DnsHealthy, if the quorum or a city has a host name: DNS answers for it. DiscardPending, while a rewind or a deletion of data waits. NamesPublished, while spec.publicNames asks for any: what this city is to publish is in its DNSEndpoints. Applied, from the first refusal on: the API server takes all that Siaga does for the policy.")
        List<Condition> conditions) {

    public Optional<Condition> condition(String type) {
        return Stream.ofNullable(conditions)
                .flatMap(List::stream)
                .filter(condition -> type.equals(condition.getType()))
                .findFirst();
    }

    /** For whom commits wait. */
    public record Replication(
            @JsonPropertyDescription("Synchronous while a failover loses no acknowledged write, else Asynchronous.")
            String mode,

            @JsonPropertyDescription("The other cities that receive the primary's WAL now.") @Size(max = 6)
            List<String> inStep,

            @JsonPropertyDescription(
                    "How long each commit waits for other cities, such as 12ms: the round trip to the farthest one that is needed. Absent while replication is asynchronous, or for a city that doesn't receive.")
            String commitWait) {}

    /** One record that this city asks ExternalDNS to publish. */
    public record PublishedName(
            @JsonPropertyDescription("The host name.") String host,

            @JsonPropertyDescription("A, AAAA or CNAME.") String type,

            @JsonPropertyDescription("The addresses, or the one other name, that it resolves to.") @Size(max = 8)
            List<String> targets) {}

    /** What would be decided if one city were lost. */
    public record Loss(
            @JsonPropertyDescription("The city.") String city,

            @JsonPropertyDescription("Who would be primary then; absent when nobody would.")
            String primary,

            @JsonPropertyDescription(
                    "After how many seconds at most it would be promoted; absent when nothing would move.")
            Integer withinSeconds,

            @JsonPropertyDescription("One word for why.") String reason,

            @JsonPropertyDescription("A sentence for a human.") @Size(max = 1000)
            String message,

            @JsonPropertyDescription("When this was found (RFC 3339).")
            String at,

            @JsonPropertyDescription(
                    "Which city would scale up for its users; absent where no service says what scales it.")
            @Size(max = 8)
            List<Scaling> scaling) {}

    /** How a service would be scaled for the users of a lost city. */
    public record Scaling(
            @JsonPropertyDescription("The service.") String service,

            @JsonPropertyDescription("The city to which its users would go; absent when none has the capacity.")
            String city,

            @JsonPropertyDescription("How many replicas work there now.")
            Integer from,

            @JsonPropertyDescription("How many there would be.")
            Integer to,

            @JsonPropertyDescription("How many are needed.") Integer needed) {}

    /** One level the estate was at. */
    public record LevelEntry(
            @JsonPropertyDescription("Normal, Siaga 3, Siaga 2 or Siaga 1.")
            String level,

            @JsonPropertyDescription("From when on (RFC 3339).")
            String since,

            @JsonPropertyDescription("Why, as it was then.") @Size(max = 4)
            List<String> reasons) {}

    /** One decision: what, why, and what comes next. */
    public record Decision(
            @JsonPropertyDescription(
                    "The act: Hold, AwaitFence, Contend, Promote, Serve, CloseWrites, OpenWrites, Demote, Note, CallOff, StepDown, Expel, Release, RecordStopped, Follow, Reclone, MarkStandby, CloneAnew, AwaitReceipts, WriteReceipts, RecordCities, StopReceiving, TellSeal, NameLeader, Reinitialize, Restart, AwaitDiscard or AllowRewind.")
            String action,

            @JsonPropertyDescription("One word for why.") String reason,

            @JsonPropertyDescription("A sentence for a human: what happened, why, and what comes next.")
            String message,

            @JsonPropertyDescription("Since when (RFC 3339).")
            String since) {}

    /** One change of epoch, or one outage inside an epoch. */
    public record Move(
            @JsonPropertyDescription("The epoch that began, or in which the outage happened.")
            Long epoch,

            @JsonPropertyDescription("The previous primary city.")
            String from,

            @JsonPropertyDescription("The city that took over, or went on.")
            String to,

            @JsonPropertyDescription(
                    "Why. An epoch begins with Adopted, SwitchedOver, HolderLost, HolderSealed or QuorumWiped. An outage inside an epoch is LocalFailover, PrimaryDown, Switching, SwitchoverCalledOff, CommitsWaited, WritesClosed or PrimarySilent.")
            String reason,

            @JsonPropertyDescription(
                    "When writes stopped or, if no operator saw that, when the old primary's city sent its last heartbeat (RFC 3339).")
            String startedAt,

            @JsonPropertyDescription(
                    "When clients could commit again (RFC 3339); absent while they can't, and if the next epoch came first.")
            String completedAt,

            @JsonPropertyDescription(
                    "Seconds from startedAt to completedAt: the outage that clients saw, to a second or two. Absent for an adoption, and if it isn't known.")
            Double rtoSeconds,

            @JsonPropertyDescription(
                    "Bytes of WAL that only the old primary had. Absent as long as that isn't certain: after a failover, also inside a city, until the old primary itself is measured.")
            Long lostBytes,

            @JsonPropertyDescription(
                    "While lostBytes is absent: bytes of WAL that the old primary is known to have had and the new one never received.")
            Long lostBytesAtLeast,

            @JsonPropertyDescription(
                    "While lostBytes is absent: what may be lost, at the rate at which WAL was written in the minute before; once the old primary is back, up to the end of the segment in which its WAL ended.")
            Long lostBytesAtMost,

            @JsonPropertyDescription(
                    "While the old primary has not come back: only what it acknowledged in its last so many seconds may be lost.")
            Double lostSecondsAtMost,

            @JsonPropertyDescription(
                    "Bytes of WAL that only the old primary had when it came back; absent until then. They were given up.")
            Long divergedBytes,

            @JsonPropertyDescription(
                    "When the last transaction before those bytes was committed, by the old primary's clock (RFC 3339).")
            String divergedFrom,

            @JsonPropertyDescription(
                    "When the last transaction in those bytes was committed, by the old primary's clock (RFC 3339).")
            String divergedUntil,

            @JsonPropertyDescription(
                    "How many transactions only the old primary had committed; absent until its WAL is kept. kubectl siaga lost lists them.")
            Long lostTransactions,

            @JsonPropertyDescription(
                    "The OpenTelemetry trace of this change of primary, where this city's operator sends traces.")
            String traceID,

            @JsonPropertyDescription(
                    "The Incident that this city declared for the failover. If you delete that Incident, it is not declared again.")
            String incident) {}
}
