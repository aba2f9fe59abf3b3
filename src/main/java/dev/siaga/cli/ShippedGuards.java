package dev.siaga.cli;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.GuardReport;
import dev.siaga.adapter.agent.GuardScripts;
import dev.siaga.adapter.patroni.GuardSettings;
import dev.siaga.cli.doctor.Facts;
import dev.siaga.estate.LocalCity;
import dev.siaga.patroni.PatroniStore;
import dev.siaga.rules.failover.model.DiscardPolicy;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapProjection;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** The guards for the database's Pods, as this version ships them. */
final class ShippedGuards {
    static final String CONFIG_MAP = "siaga-guards";

    private ShippedGuards() {}

    static String manifest(String namespace) {
        var text = new StringBuilder("""
        ---
        # The guard scripts for the database's Pods. Mount them into every member: kubectl siaga doctor says how.
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: %s, namespace: %s, labels: {%s: "%d"}}
        data:
        """.formatted(CONFIG_MAP, namespace, GuardReport.GUARDS, GuardReport.VERSION));
        GuardScripts.files().forEach((name, program) -> {
            text.append("  ").append(name).append(": |\n");
            program.lines()
                    .forEach(line ->
                            text.append(line.isEmpty() ? "" : "    " + line).append('\n'));
        });
        return text.toString();
    }

    static Facts.Guards facts(Cluster cluster, LocalCity city, DiscardPolicy discard) {
        List<Pod> pods = new PatroniObjects(cluster, city).members();
        boolean configured = PatroniStore.configuration(city.scope(), cluster::find)
                        .map(object -> object.getMetadata().getAnnotations().get("config"))
                        .filter(config -> GuardSettings.configured(config.getBytes(StandardCharsets.UTF_8)))
                        .isPresent()
                || AgentClient.haveAgents(pods);
        boolean outdated = cluster.find(ConfigMap.class, CONFIG_MAP)
                .filter(installed -> !GuardScripts.files().equals(installed.getData()))
                .isPresent();
        List<String> unproven = pods.stream()
                .filter(pod -> !GuardReport.keepsCopy(pod.getMetadata().getAnnotations()))
                .map(pod -> pod.getMetadata().getName())
                .toList();
        List<String> unmounted = pods.stream()
                .filter(pod -> unproven.contains(pod.getMetadata().getName())
                        && !AgentClient.hasAgent(pod)
                        && pod.getSpec().getVolumes().stream().noneMatch(ShippedGuards::hasThem))
                .map(pod -> pod.getMetadata().getName())
                .toList();
        return new Facts.Guards(discard.mode() == DiscardPolicy.Mode.KEEP, configured, outdated, unmounted, unproven);
    }

    private static boolean hasThem(Volume volume) {
        Stream<String> projected = Stream.ofNullable(volume.getProjected())
                .flatMap(all -> all.getSources().stream())
                .flatMap(source -> Stream.ofNullable(source.getConfigMap()))
                .map(ConfigMapProjection::getName);
        return Stream.concat(projected, Stream.ofNullable(volume.getConfigMap()).map(ConfigMapVolumeSource::getName))
                .anyMatch(CONFIG_MAP::equals);
    }
}
