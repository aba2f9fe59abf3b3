package dev.siaga.adapter.cloudnativepg;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.sync.SyncStandbySelection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What Siaga reads of a Cluster of CloudNativePG.
 *
 * @param self its own name among its external clusters
 * @param source the external cluster that it replicates from; empty in a primary cluster
 * @param targetPrimary the instance that is, or is to become, its primary or designated primary
 * @param diverged the instances that CloudNativePG has found on a fork
 * @param empty it had instances, and has neither Pods nor claims left
 * @param suspended a human has hibernated it, or has switched its reconciliation off
 * @param promoting Siaga has switched its reconciliation off for a promotion
 * @param slowRestart a restart of its primary waits long for clients, and CloudNativePG begins one by itself
 * @param baseBackup its first instance is made by {@code pg_basebackup}
 */
public record ClusterState(
        String name,
        String self,
        Optional<String> source,
        List<External> externals,
        String targetPrimary,
        Set<String> diverged,
        boolean empty,
        boolean suspended,
        boolean delayed,
        boolean baseBackup,
        boolean slowRestart,
        Observation.SyncStandbyNames syncStandbys,
        Optional<String> disconnectMarker,
        boolean promoting) {
    public static final String GROUP = "postgresql.cnpg.io";
    public static final String PLURAL = "clusters";
    /** On all that CloudNativePG makes for a Cluster. */
    public static final String LABEL = "cnpg.io/cluster";

    public static final String RECONCILIATION = "cnpg.io/reconciliationLoop";
    /** On a Cluster whose reconciliation Siaga has switched off, while it deletes the instances. */
    public static final String CLONING = "siaga.dev/cloning";
    /** The same during a promotion. */
    static final String PROMOTING = "siaga.dev/promoting";
    /** On a Cluster whose {@code postgresql.synchronous} Siaga has written. */
    static final String OWN_SYNCHRONOUS = "siaga.dev/synchronous";

    private static final int DEFAULT_SMART_SHUTDOWN = 180;
    private static final int LONGEST_SMART_SHUTDOWN = 2;

    /**
     * An entry of {@code externalClusters}.
     *
     * @param archive whether a standby also restores WAL from it
     * @param applicationName whether it sets that, so that all instances would stream under one name
     */
    public record External(String name, Optional<Estate.Upstream> address, boolean archive, boolean applicationName) {}

    public static ClusterState parse(JsonNode cluster) {
        JsonNode annotations = cluster.at("/metadata/annotations");
        JsonNode spec = cluster.path("spec");
        JsonNode replica = spec.path("replica");
        JsonNode status = cluster.path("status");
        String name = cluster.at("/metadata/name").asText();
        String self = text(replica.path("self")).orElse(name);
        boolean standby = replica.isObject()
                && (replica.hasNonNull("enabled")
                        ? replica.path("enabled").asBoolean()
                        : !self.equals(replica.path("primary").asText()));
        return new ClusterState(
                name,
                self,
                Optional.of(replica.path("source").asText()).filter(_ -> standby),
                spec.path("externalClusters")
                        .valueStream()
                        .map(ClusterState::external)
                        .toList(),
                status.path("targetPrimary").asText(),
                status.path("divergedInstances")
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet()),
                status.path("instances").asInt() == 0 && initialized(status),
                annotations.path("cnpg.io/hibernation").asText().equals("on")
                        || annotations.path(RECONCILIATION).asText().equals("disabled")
                                && !annotations.has(CLONING)
                                && !annotations.has(PROMOTING),
                text(replica.path("minApplyDelay"))
                        .filter(delay -> !delay.equals("0s"))
                        .isPresent(),
                spec.at("/bootstrap/pg_basebackup").isObject(),
                spec.path("smartShutdownTimeout").asInt(DEFAULT_SMART_SHUTDOWN) > LONGEST_SMART_SHUTDOWN
                        && !spec.path("primaryUpdateStrategy").asText().equals("supervised"),
                syncStandbys(spec, annotations.has(OWN_SYNCHRONOUS)),
                text(spec.at("/postgresql/parameters").path(ClusterChange.Disconnect.MARKER)),
                annotations.has(PROMOTING));
    }

    private static boolean initialized(JsonNode status) {
        return status.path("conditions")
                .valueStream()
                .anyMatch(one -> one.path("type").asText().equals("Initialized")
                        && one.path("status").asText().equals("True"));
    }

    private static External external(JsonNode entry) {
        JsonNode connection = entry.path("connectionParameters");
        return new External(
                entry.path("name").asText(),
                text(connection.path("host"))
                        .map(host -> new Estate.Upstream(
                                host, connection.path("port").asInt(5432))),
                entry.has("plugin") || entry.has("barmanObjectStore"),
                connection.has("application_name"));
    }

    /** The user's own synchronous replication is never replaced. */
    private static Observation.SyncStandbyNames syncStandbys(JsonNode spec, boolean marked) {
        JsonNode synchronous = spec.at("/postgresql/synchronous");
        boolean ours = marked && synchronous.path("maxStandbyNamesFromCluster").asInt(-1) == 0;
        return new Observation.SyncStandbyNames(
                Optional.of(SyncStandbySelection.names(
                                synchronous.path("number").asInt(),
                                synchronous
                                        .path("standbyNamesPre")
                                        .valueStream()
                                        .map(JsonNode::asText)
                                        .toList()))
                        .filter(_ -> ours),
                ours,
                !ours && (synchronous.isObject() || spec.path("maxSyncReplicas").asInt() > 0),
                text(spec.at("/postgresql/parameters/synchronous_commit")));
    }

    private static Optional<String> text(JsonNode node) {
        return Optional.ofNullable(node.textValue()).filter(text -> !text.isEmpty());
    }

    public boolean replica() {
        return source.isPresent();
    }

    public Optional<External> sourceEntry() {
        return source.flatMap(this::named);
    }

    public Optional<External> named(String entry) {
        return externals.stream().filter(one -> one.name().equals(entry)).findFirst();
    }

    /** Never the Cluster's own entry: to name that as primary would promote it. */
    public Optional<External> at(Estate.Upstream address) {
        return externals.stream()
                .filter(one -> !one.name().equals(self) && one.address().equals(Optional.of(address)))
                .findFirst();
    }

    public boolean disconnected() {
        return sourceEntry().flatMap(External::address).equals(Optional.of(Estate.Upstream.NOWHERE));
    }
}
