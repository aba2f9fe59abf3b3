package dev.siaga.cli;

import dev.siaga.adapter.patroni.MemberRecord;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the Service through which other cities reach the member that leads. */
final class PrimaryService {
    /** What a primary calls itself: the second before Patroni 4. */
    private static final Set<String> PRIMARY = Set.of("primary", "master");

    private static final String STANDBY_LEADER = "standby_leader";
    private static final int POSTGRESQL = 5432;

    /** @param port empty if the Service doesn't tell which of its ports is PostgreSQL's */
    record Address(String host, Optional<Integer> port) {}

    private PrimaryService() {}

    /** Where others reach the primary: a load balancer in front of it. Of several the one that asks for most: the others may let in a second member. */
    static Optional<Address> address(List<Service> services, List<Pod> members, String scope) {
        return services.stream()
                .filter(service -> "LoadBalancer".equals(service.getSpec().getType()))
                .filter(service -> leadsToThePrimary(service, members, scope))
                .sorted(Comparator.comparingInt(service -> -selector(service).size()))
                .flatMap(service -> hosts(service).map(host -> new Address(host, port(service))))
                .findFirst();
    }

    /** The addresses of its load balancer. */
    static Stream<String> hosts(Service service) {
        return Stream.ofNullable(service.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
                .flatMap(balancer -> balancer.getIngress().stream())
                .flatMap(ingress -> Stream.of(ingress.getIp(), ingress.getHostname()))
                .filter(address -> address != null && !address.isEmpty());
    }

    /** The port that leads to PostgreSQL: the only one, or the one that says so by its target or its name. */
    static Optional<Integer> port(Service service) {
        List<ServicePort> ports = service.getSpec().getPorts();
        List<ServicePort> candidates = ports.size() == 1
                ? ports
                : ports.stream().filter(PrimaryService::isPostgresql).toList();
        return candidates.size() == 1 ? Optional.of(candidates.getFirst().getPort()) : Optional.empty();
    }

    private static boolean isPostgresql(ServicePort port) {
        Object target = port.getTargetPort() == null
                ? port.getPort()
                : port.getTargetPort().getValue();
        return target.equals(POSTGRESQL) || (target + " " + port.getName()).contains("postgres");
    }

    /**
     * Whether a Service picks the member that leads and no other. Which one leads Patroni writes on each Pod; the label of the role, by which Services pick, has
     * another name with every operator. A Service without a selector has the endpoints that Patroni itself writes under the scope's name.
     */
    static boolean leadsToThePrimary(Service service, List<Pod> members, String scope) {
        Map<String, String> selector = selector(service);
        if (selector.isEmpty()) {
            return service.getMetadata().getName().equals(scope);
        }
        List<Pod> picked = picked(members, selector);
        return picked.isEmpty()
                ? waitsForAPrimary(selector, members)
                : picked.size() == 1
                        && (members.size() > 1 || asksForTheLeader(selector))
                        && MemberRecord.role(picked.getFirst().getMetadata().getAnnotations())
                                .filter(role -> PRIMARY.contains(role) || role.equals(STANDBY_LEADER))
                                .isPresent();
    }

    /** A member that is alone is picked by a Service for readers too, so the selector itself must show the role. */
    private static boolean asksForTheLeader(Map<String, String> selector) {
        return selector.values().stream().anyMatch(role -> PRIMARY.contains(role) || role.contains("leader"));
    }

    /** In a city that stands by no member may have the label of a primary: the Service picks one as soon as there is one. */
    private static boolean waitsForAPrimary(Map<String, String> selector, List<Pod> members) {
        Map<String, String> others = selector.entrySet().stream()
                .filter(label -> !PRIMARY.contains(label.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return others.size() < selector.size()
                && !members.isEmpty()
                && picked(members, others).size() == members.size();
    }

    private static List<Pod> picked(List<Pod> members, Map<String, String> selector) {
        return members.stream()
                .filter(member -> member.getMetadata().getLabels().entrySet().containsAll(selector.entrySet()))
                .toList();
    }

    private static Map<String, String> selector(Service service) {
        return Optional.ofNullable(service.getSpec().getSelector()).orElse(Map.of());
    }
}
