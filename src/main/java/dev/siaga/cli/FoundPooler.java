package dev.siaga.cli;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Deployment or a StatefulSet that runs PgBouncer.
 *
 * @param labels those of its Pods
 * @param port empty if its container declares none, or several
 * @param ofOperator whether a PostgreSQL operator decides where it leads
 */
record FoundPooler(String name, Map<String, String> labels, Optional<Integer> port, boolean ofOperator) {
    static List<FoundPooler> in(Cluster cluster) {
        Stream<FoundPooler> deployments = cluster.all(Deployment.class).stream()
                .flatMap(one ->
                        of(one, one.getSpec().getSelector(), one.getSpec().getTemplate()));
        Stream<FoundPooler> sets = cluster.all(StatefulSet.class).stream()
                .flatMap(one ->
                        of(one, one.getSpec().getSelector(), one.getSpec().getTemplate()));
        return Stream.concat(deployments, sets).toList();
    }

    private static Stream<FoundPooler> of(HasMetadata workload, LabelSelector selector, PodTemplateSpec template) {
        Map<String, String> ofPods = template.getMetadata().getLabels();
        return template.getSpec().getContainers().stream()
                .filter(FoundPooler::isPgBouncer)
                .limit(1)
                .map(container -> new FoundPooler(
                        workload.getMetadata().getName(),
                        selector.getMatchExpressions().isEmpty() ? selector.getMatchLabels() : ofPods,
                        container.getPorts().size() == 1
                                ? container.getPorts().stream()
                                        .map(ContainerPort::getContainerPort)
                                        .findFirst()
                                : Optional.empty(),
                        isOfOperator(ofPods)));
    }

    private static boolean isPgBouncer(Container container) {
        String named = container.getName() + " " + container.getImage();
        return named.contains("pgbouncer") && !named.contains("exporter");
    }

    /** By the labels of CloudNativePG and of Zalando's operator. Percona's lets its users name the host. */
    private static boolean isOfOperator(Map<String, String> labels) {
        return Stream.of("cnpg.io/poolerName", "connection-pooler").anyMatch(labels::containsKey);
    }
}
