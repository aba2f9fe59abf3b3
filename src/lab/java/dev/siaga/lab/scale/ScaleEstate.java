package dev.siaga.lab.scale;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One of many estates, as a user writes it who leaves out whatever has a default.
 *
 * @param standby whether its primary is in Bandung, and not in Jakarta, whose operator is measured
 * @param synchronous whether its commits wait for another city
 */
record ScaleEstate(int number, boolean standby, boolean synchronous) {
    private static final String SYNCHRONOUS = "Synchronous";
    private static final String ASYNCHRONOUS = "Asynchronous";
    private static final String NAMESPACE = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: %1$s}
            """;

    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata:
              name: orders-db-%2$d
              namespace: %1$s
              labels: {application: patroni, cluster-name: orders-db}
            spec:
              nodeName: %3$s
              automountServiceAccountToken: false
              containers:
                - name: patroni
                  image: ghcr.io/zalando/spilo-17:4.0-p2
                  livenessProbe:
                    httpGet: {path: /liveness, port: 8008}
                    periodSeconds: 10
                    timeoutSeconds: 5
                    failureThreshold: 1
                    terminationGracePeriodSeconds: 1
            """;

    private static final String ESTATE = """
            apiVersion: siaga.dev/v1alpha1
            kind: FailoverPolicy
            metadata: {name: orders, namespace: %1$s}
            spec:
              cities: [jakarta, bandung, surabaya]
              preferredPrimary: %2$s
              replication: %3$s
            ---
            apiVersion: siaga.dev/v1alpha1
            kind: CityCluster
            metadata: {name: jakarta, namespace: %1$s}
            spec:
              patroni: {scope: orders-db}
              streaming: {host: 10.10.254.10}
              nearest: [bandung, surabaya]
            ---
            apiVersion: siaga.dev/v1alpha1
            kind: CityCluster
            metadata: {name: bandung, namespace: %1$s}
            spec:
              patroni: {scope: orders-db}
              streaming: {host: %4$s}
              nearest: [jakarta, surabaya]
            ---
            apiVersion: siaga.dev/v1alpha1
            kind: CityCluster
            metadata: {name: surabaya, namespace: %1$s}
            spec:
              patroni: {scope: orders-db}
              streaming: {host: %5$s}
              nearest: [bandung, jakarta]
            """;

    static List<ScaleEstate> many(int all, int standby, String replication) {
        if (!List.of(SYNCHRONOUS, ASYNCHRONOUS).contains(replication)) {
            throw new IllegalArgumentException("REPLICATION must be Synchronous or Asynchronous, not " + replication);
        }
        if (standby < 0 || standby >= all) {
            throw new IllegalArgumentException(
                    "STANDBY must be 0 or more, and less than ESTATES: only a primary has permits to renew");
        }
        return IntStream.rangeClosed(1, all)
                .mapToObj(number -> new ScaleEstate(number, number <= standby, replication.equals(SYNCHRONOUS)))
                .toList();
    }

    String namespace() {
        return "estate-%04d".formatted(number);
    }

    String primary() {
        return standby ? "bandung" : "jakarta";
    }

    String namespaceManifest() {
        return NAMESPACE.formatted(namespace());
    }

    String podManifest(int member) {
        return POD.formatted(namespace(), member, Kwok.node(number * 2 + member - 1));
    }

    String manifests() {
        return ESTATE.formatted(
                namespace(),
                primary(),
                synchronous ? SYNCHRONOUS : ASYNCHRONOUS,
                OtherDatabases.inBandung(this),
                OtherDatabases.inSurabaya(this));
    }
}
