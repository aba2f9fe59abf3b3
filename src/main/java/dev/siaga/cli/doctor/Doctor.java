package dev.siaga.cli.doctor;

import dev.siaga.cli.doctor.Facts.GuardPart;
import dev.siaga.rules.failover.model.Estate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges a city by its facts, each finding with its remedy. Nothing is passed over: what is well is said to be, and what nobody could see too. */
public final class Doctor {
    static final String INSTALL = "apply Siaga's config/ of this city again";
    private static final String SEE = "see the condition %s (%s)";

    private Doctor() {}

    /**
     * The gravest first.
     *
     * @param others what was found in the other cities that were asked
     */
    public static List<Finding> examine(Facts facts, List<Facts> others) {
        return Stream.of(
                        facts.operator().judged("operator", Doctor::operator),
                        facts.rights().judged("operator's permissions", RightsChecks::rights),
                        facts.guard().judged("fence", Doctor::guard),
                        conditions(facts),
                        facts.cloudNativePg()
                                .map(cluster -> ofCloudNativePg(cluster, facts, others))
                                .orElseGet(() -> ofPatroni(facts)),
                        List.of(OutageCheck.of(facts)),
                        facts.logicalSlots().stream()
                                .map(DatabaseChecks::survival)
                                .toList(),
                        ComparisonChecks.of(facts),
                        NameChecks.of(facts, others),
                        facts.members()
                                .judged(
                                        "placement",
                                        members ->
                                                placement(members, facts.owner().apart())),
                        ObjectChecks.budget(facts),
                        ObjectChecks.services(facts),
                        facts.credentials().stream()
                                .flatMap(secret -> SecretChecks.credentials(secret).stream())
                                .toList(),
                        facts.unlabelled().judged("Secrets' purposes", SecretChecks::purposes),
                        systems(facts.systems()),
                        facts.succession().judged("failover", Doctor::succession),
                        facts.renewal().judged("quorum's latency", renewal -> renewal(renewal, facts)),
                        WayChecks.placeholders(facts.placeholders()),
                        facts.ofTwoCities().map(Doctor::twoCities).stream().toList(),
                        facts.commits().judged(WayChecks.CHECK, commits -> WayChecks.ways(commits, facts)),
                        facts.loadBalancer()
                                .judged(
                                        WayChecks.BALANCER,
                                        found -> found.map(WayChecks::loadBalancer).stream()
                                                .toList()))
                .flatMap(List::stream)
                .sorted((one, other) -> one.verdict().compareTo(other.verdict()))
                .toList();
    }

    private static List<Finding> ofPatroni(Facts facts) {
        return Stream.of(
                        MakerChecks.of(facts.owner()),
                        facts.settings()
                                .judged("Patroni's settings", settings -> PatroniChecks.settings(settings, facts)),
                        facts.members().judged("members", members -> PatroniChecks.members(members)),
                        DatabaseChecks.of(facts),
                        facts.guards().judged("guards", guards -> GuardChecks.of(guards)),
                        facts.skew()
                                .judged(
                                        "clocks",
                                        skew -> clocks(skew, facts.timing().margin())))
                .flatMap(List::stream)
                .toList();
    }

    /** The operator compares the clocks itself, and tells that in the condition Fenced. */
    private static List<Finding> ofCloudNativePg(Known<Facts.CloudNativePg> cluster, Facts facts, List<Facts> others) {
        return Stream.of(
                        cluster.judged("Cluster", seen -> CloudNativePgChecks.of(seen, others)),
                        facts.members().judged("members", CloudNativePgChecks::instances))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Finding> operator(Facts.Operator operator) {
        String check = "operator";
        if (operator.ready() == 0) {
            return List.of(
                    Finding.fault(
                            check,
                            "no replica of the operator is ready: nobody renews the permit, and nobody takes over for this city",
                            "kubectl logs deployment/siaga in the operator's namespace; it isn't ready while the quorum or a database member can't be reached"));
        }
        String why = ": one must go on renewing the permits while another is replaced";
        if (operator.wanted() < 2) {
            return List.of(Finding.advice(check, "it has no second replica" + why, "run two replicas"));
        }
        return operator.ready() < operator.wanted()
                ? List.of(Finding.advice(
                        check,
                        "%d of %d replicas are ready%s".formatted(operator.ready(), operator.wanted(), why),
                        "see why the others aren't ready"))
                : List.of(Finding.good(check, operator.ready() + " replicas are ready"));
    }

    private static List<Finding> guard(List<GuardPart> parts) {
        List<Finding> findings = parts.stream()
                .filter(part -> part.state() != GuardPart.State.STANDS)
                .map(Doctor::weak)
                .toList();
        return findings.isEmpty()
                ? List.of(Finding.good("fence", "the admission policy enforces the permit"))
                : findings;
    }

    private static Finding weak(GuardPart part) {
        return switch (part.state()) {
            case AWAITED -> awaited("fence");
            case KEPT ->
                Finding.advice(
                        "fence",
                        "the %s was deleted: it stays in force until Siaga lets the estate go".formatted(part.name()),
                        "nothing to do; find out who deletes it, as a tool that prunes what it doesn't know");
            case MISSING -> broken(part, "is missing");
            case EDITED, STANDS -> broken(part, "was edited");
        };
    }

    private static Finding broken(GuardPart part, String how) {
        return Finding.fault(
                "fence",
                "the %s %s: the API server doesn't hold the database to the permit".formatted(part.name(), how),
                "a running operator repairs it within seconds. Otherwise " + INSTALL);
    }

    private static Finding awaited(String check) {
        return Finding.advice(
                check,
                "the admission policy enforces no permit yet: a dry run adopts no estate",
                "remove dryRun from the policy in every city once there is no fault");
    }

    /** What the operators themselves say that is wrong, with the remedy that they name. */
    private static List<Finding> conditions(Facts facts) {
        Map<String, String> asked = new HashMap<>(Map.of(
                "Valid", "manifests",
                "QuorumReachable", "quorum",
                "QuorumSound", "quorum's members",
                "Fenced", "fencing",
                "Placed", "placement, as seen by the operator",
                "Replicating", "replication"));
        if (facts.commitsWait()) {
            asked.put("Synchronous", "commits that wait");
        }
        if (Optional.ofNullable(facts.conditions().get("ServicesScaled"))
                .filter(scaled -> scaled.reason().equals("OwnedByKeda"))
                .isPresent()) {
            asked.put("ServicesScaled", "scaling");
        }
        if (facts.conditions().containsKey("QuorumSpread")) {
            asked.put("QuorumSpread", "quorum's places");
        }
        if (facts.conditions().containsKey("RpoCovered")) {
            asked.put("RpoCovered", "rpo in a network partition");
        }
        if (facts.conditions().containsKey("ArchiveContinuous")) {
            asked.put("ArchiveContinuous", "WAL archive");
        }
        if (facts.conditions().containsKey("DnsHealthy")) {
            asked.put("DnsHealthy", "DNS");
        }
        List<Finding> findings = new ArrayList<>();
        asked.forEach((type, check) -> {
            Facts.Condition condition = facts.conditions().get(type);
            if (condition == null) {
                findings.add(Finding.unknown(check, "no operator has said yet (condition %s)".formatted(type)));
            } else if (condition.fails() && condition.reason().equals("NotGuarded") && facts.awaitsAdoption()) {
                findings.add(awaited(check));
            } else if (condition.fails() && condition.reason().equals("NoUsers")) {
                findings.add(Finding.advice(check, condition.message(), SEE.formatted(type, condition.reason())));
            } else if (condition.fails()) {
                findings.add(Finding.fault(check, condition.message(), SEE.formatted(type, condition.reason())));
            } else if ("True".equals(condition.status())) {
                findings.add(Finding.good(check, condition.message()));
            } else {
                findings.add(Finding.unknown(check, condition.message()));
            }
        });
        return findings.stream()
                .sorted((one, other) -> one.check().compareTo(other.check()))
                .toList();
    }

    private static List<Finding> placement(List<Facts.Member> members, String apart) {
        List<Finding> findings = new ArrayList<>();
        Set<String> places = new HashSet<>();
        members.stream()
                .flatMap(member -> member.place().stream())
                .filter(place -> !places.add(place))
                .distinct()
                .forEach(place -> findings.add(Finding.fault(
                        "placement",
                        "several members are on %s: its failure ends them together".formatted(place),
                        "evict all but one; then " + apart)));
        List<String> loose = members.stream()
                .filter(member -> !member.apart())
                .map(Facts.Member::name)
                .toList();
        if (!loose.isEmpty()) {
            findings.add(Finding.fault(
                    "anti-affinity",
                    "nothing keeps %s from a Node that has another member".formatted(some(loose)),
                    apart));
        }
        return findings.isEmpty()
                ? List.of(Finding.good("placement", "the members are spread as the policy asks"))
                : findings;
    }

    private static List<Finding> systems(Map<String, String> systems) {
        String check = "one database";
        Set<String> distinct = Set.copyOf(systems.values());
        return switch (distinct.size()) {
            case 0 -> List.of(Finding.unknown(check, "no city has reported its system identifier yet"));
            case 1 ->
                List.of(Finding.good(
                        check,
                        systems.size() == 1
                                ? "1 city reports its system identifier"
                                : "%d cities report the same system identifier".formatted(systems.size())));
            default ->
                List.of(
                        Finding.fault(
                                check,
                                "the cities hold different databases: "
                                        + systems.entrySet().stream()
                                                .map(entry -> entry.getKey() + " " + entry.getValue())
                                                .sorted()
                                                .collect(Collectors.joining(", ")),
                                "clone the wrong ones again as standby clusters of the primary city; no city of another system is ever promoted"));
        };
    }

    private static List<Finding> succession(Facts.Succession succession) {
        if (!succession.timelineTold()) {
            return List.of(
                    Finding.fault(
                            "failover",
                            "Patroni doesn't report this city's timeline, so the city is never promoted",
                            "let the replication user connect to PostgreSQL from the same Pod: a line of pg_hba for replication from 127.0.0.1/32"));
        }
        return List.of(succession
                .nobody()
                .map(why -> Finding.fault(
                        "failover",
                        "if the primary city were lost now, nobody would take over: " + why,
                        "see what the doctor finds in the other cities, and kubectl siaga explain"))
                .orElseGet(() ->
                        Finding.good("failover", "another city would take over if the primary city were lost now")));
    }

    /** No choice is wrong, but each gives something up. */
    private static Finding twoCities(Estate.Commits commits) {
        String check = "two cities";
        return switch (commits) {
            case ALONE ->
                Finding.good(check, "writes go on if either city is lost, and a failover may lose the last ones");
            case WAIT ->
                Finding.advice(
                        check,
                        "no acknowledged write is lost, but if either city is lost, commits wait until it is back",
                        "if writes must go on with one city, set onReplicasLost: Degrade");
            case WAIT_OR_DEGRADE ->
                Finding.advice(
                        check,
                        "if either city is lost, commits go on after 10 s, and only one city has them until the other has caught up",
                        "if every commit must be in two cities, set onReplicasLost: Wait");
        };
    }

    private static List<Finding> clocks(Duration skew, Duration margin) {
        String found = "Patroni's clock and the operator's differ by about %.1f s".formatted(skew.toMillis() / 1000.0);
        return skew.compareTo(margin) > 0
                ? List.of(Finding.fault("clocks", found + ", beyond lease.margin", "synchronise the Nodes' clocks"))
                : List.of(Finding.good("clocks", found + ", within lease.margin"));
    }

    /** Three answers must fit into a lease: beyond a third of it, a stumble of the network costs primacy. */
    private static List<Finding> renewal(Facts.Renewal renewal, Facts facts) {
        String check = "quorum's latency";
        String found = renewal.count() == 1
                ? "1 renewal took %d ms".formatted(renewal.average().toMillis())
                : "%d renewals took %d ms each on average"
                        .formatted(renewal.count(), renewal.average().toMillis());
        Duration bound = facts.timing().lease().dividedBy(3);
        if (renewal.count() == 0) {
            return List.of(Finding.unknown(check, "this city has renewed no permit since its operator started"));
        }
        return renewal.average().compareTo(bound) > 0
                ? List.of(Finding.fault(
                        check,
                        found + ", more than a third of lease.duration",
                        "bring the quorum's members nearer or onto faster disks, or lengthen lease.duration"))
                : List.of(Finding.good(check, found));
    }

    static String some(List<String> names) {
        int shown = Math.min(names.size(), 5);
        String rest = names.size() > shown ? ", and %d more".formatted(names.size() - shown) : "";
        return String.join(", ", names.subList(0, shown)) + rest;
    }

    static Optional<Finding> when(boolean wrong, Finding finding) {
        return wrong ? Optional.of(finding) : Optional.empty();
    }
}
