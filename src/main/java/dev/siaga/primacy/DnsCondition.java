package dev.siaga.primacy;

import dev.siaga.adapter.etcd.QuorumSettings;
import dev.siaga.adapter.wire.DnsCache;
import dev.siaga.operator.Conditions;
import dev.siaga.rules.failover.model.Estate;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The condition DnsHealthy: whether DNS answers for the names that a failover of the estate needs. */
@Singleton
class DnsCondition {
    private static final String TYPE = "DnsHealthy";

    private final List<String> ofOperator;

    DnsCondition(QuorumSettings quorum, KubernetesClient client) {
        ofOperator = Stream.concat(
                        quorum.endpoints().orElse(List.of()).stream().map(URI::getHost),
                        Stream.of(client.getMasterUrl().getHost()))
                .toList();
    }

    Optional<Condition> of(Conditions conditions, Estate estate) {
        Map<String, DnsCache.State> states = new TreeMap<>();
        Stream.concat(ofOperator.stream(), estate.upstreams().values().stream().map(Estate.Upstream::host))
                .forEach(host -> states.put(host, DnsCache.SYSTEM.state(host)));
        return of(conditions, states);
    }

    /** Empty for an estate that needs no name. */
    static Optional<Condition> of(Conditions conditions, Map<String, DnsCache.State> states) {
        if (states.values().stream().allMatch(DnsCache.State.LITERAL::equals)) {
            return Optional.empty();
        }
        String failures = Stream.of(
                        names(states, DnsCache.State.STALE)
                                .map("DNS fails for %s, so Siaga uses the last known addresses"::formatted),
                        names(states, DnsCache.State.UNRESOLVED)
                                .map("DNS has given no address for %s, so Siaga can't connect there"::formatted))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
        if (!failures.isEmpty()) {
            return Optional.of(
                    conditions.of(TYPE, false, "DnsFails", failures + ": check the cluster's DNS and these records"));
        }
        return Optional.of(names(states, DnsCache.State.PENDING)
                .map(pending -> conditions.unknown(TYPE, "Resolving", "DNS hasn't answered yet for " + pending))
                .orElseGet(() ->
                        conditions.of(TYPE, true, "Resolved", "DNS answers for the quorum and the cities' databases")));
    }

    private static Optional<String> names(Map<String, DnsCache.State> states, DnsCache.State which) {
        return states.keySet().stream()
                .filter(host -> states.get(host) == which)
                .reduce((one, next) -> one + ", " + next);
    }
}
