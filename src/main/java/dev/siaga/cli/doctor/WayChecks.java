package dev.siaga.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Whether the other cities' addresses answer this city's operator, whom its own address admits, and what synchronous replication costs, or would. */
final class WayChecks {
    static final String CHECK = "network to other cities";

    static final String BALANCER = "streaming address";
    private static final String COST = "cost of a commit";

    private WayChecks() {}

    static List<Finding> ways(Facts.Commits commits, Facts facts) {
        boolean awaited = facts.commitsWait();
        List<Finding> findings = new ArrayList<>();
        if (!commits.silent().isEmpty()) {
            findings.add(silent(commits, awaited));
        }
        if (!commits.silentStandbys().isEmpty()) {
            findings.add(silentStandbys(String.join(" and ", commits.silentStandbys()), facts.owner()));
        }
        if (findings.isEmpty()) {
            findings.add(
                    Finding.good(CHECK, "PostgreSQL answers this city's operator at the address of every other city"));
        }
        findings.add(commits.cost()
                .map(time -> Finding.good(COST, there(commits) + ": " + cost(awaited, time)))
                .orElseGet(
                        () -> Finding.unknown(COST, "no round-trip time is known yet: it is measured to the primary")));
        return findings;
    }

    /** The Services of the known operators lead to a standby leader too. One that selects only a primary leads nowhere. */
    private static Finding silentStandbys(String cities, Facts.Owner owner) {
        String message = "PostgreSQL doesn't answer this city's operator at the streaming address of " + cities;
        return owner.name().equals("None")
                ? Finding.unknown(
                        CHECK,
                        message + ". That is normal while a city is a standby, so only a switchover tests its address")
                : Finding.advice(
                        CHECK,
                        message + ": after a failover there, this city may be unable to stream or write",
                        "let this city reach it: the source ranges of its load balancer, firewalls, network policies, streaming.host and port of that CityCluster");
    }

    static List<Finding> placeholders(List<String> cities) {
        return cities.stream()
                .map(city -> Finding.fault(
                        BALANCER,
                        "streaming.host of %s is still the placeholder that init wrote".formatted(city),
                        "write the address at which the other cities reach that city's primary"))
                .toList();
    }

    static Finding loadBalancer(Facts.LoadBalancer service) {
        String name = "the Service " + service.name();
        if (service.otherPort().isPresent()) {
            return Finding.fault(
                    BALANCER,
                    name + " doesn't listen on streaming.port: no other city can stream or write here",
                    "set streaming.port of this CityCluster to "
                            + service.otherPort().get());
        }
        if (!service.sources().isEmpty() && service.sources().stream().allMatch(source -> source.startsWith("127."))) {
            return Finding.fault(
                    BALANCER,
                    name + " admits only 127.0.0.1: no other city can stream or write here",
                    "put the networks of all cities into its loadBalancerSourceRanges; with Zalando's operator, into spec.allowedSourceRanges");
        }
        if (!service.leader()) {
            return Finding.advice(
                    BALANCER,
                    name + " may lead to a replica: it wasn't seen to select only Patroni's leader",
                    "let it select the primary by Patroni's role label, or name another load balancer in streaming.host");
        }
        return service.internal()
                        || !service.sources().isEmpty() && !service.sources().contains("0.0.0.0/0")
                ? Finding.good(BALANCER, name + " isn't open to the internet")
                : Finding.advice(
                        BALANCER,
                        name + " may be open to the internet",
                        "set its loadBalancerSourceRanges, and ask for an internal load balancer: see docs/install.md");
    }

    private static Finding silent(Facts.Commits commits, boolean awaited) {
        String message = "PostgreSQL doesn't answer this city's operator at the streaming address of "
                + String.join(" and ", commits.silent());
        String remedy =
                "let the operator's Pods reach it: firewalls, network policies, streaming.host and port of that CityCluster";
        return awaited
                ? Finding.fault(
                        CHECK,
                        message + ": if that city is lost, this one can't detect that, and waits for the fence",
                        remedy)
                : Finding.advice(CHECK, message, remedy);
    }

    private static String there(Facts.Commits commits) {
        return commits.ways().entrySet().stream()
                .map(way -> way.getKey() + " " + way.getValue())
                .collect(Collectors.joining(", "));
    }

    private static String cost(boolean awaited, String time) {
        return (awaited
                        ? "with the primary here each commit waits %s for other cities"
                        : "with replication: Synchronous each commit here would wait %s for other cities")
                .formatted(time);
    }
}
