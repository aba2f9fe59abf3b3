package dev.siaga.cli;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The round trip between the cities, as the quorum's member in this cluster has measured it to the other members. */
final class QuorumLatency {
    private static final String POD = "siaga-quorum-0";
    private static final int METRICS_PORT = 2381;
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final double QUANTILE = 0.99;
    private static final Pattern BUCKET = Pattern.compile(
            "(?m)^etcd_network_peer_round_trip_time_seconds_bucket\\{To=\"(\\w+)\",le=\"([0-9.]+|\\+Inf)\"} ([0-9.e+]+)$");

    /** etcd's histogram ends near this time. */
    private static final Duration LONGEST = Duration.ofSeconds(4);

    private QuorumLatency() {}

    /** Empty if the member runs elsewhere, or the user may not forward a port. Its NetworkPolicy refuses the API server's proxy. */
    static Optional<Duration> read(Cluster cluster, String operators) {
        try {
            var pod = cluster.client().pods().inNamespace(operators).withName(POD);
            if (pod.get() == null) {
                return Optional.empty();
            }
            try (LocalPortForward forward = pod.portForward(METRICS_PORT, InetAddress.ofLiteral("127.0.0.1"), 0)) {
                URLConnection request = URI.create("http://127.0.0.1:%d/metrics".formatted(forward.getLocalPort()))
                        .toURL()
                        .openConnection(Proxy.NO_PROXY);
                request.setConnectTimeout(TIMEOUT_MILLIS);
                request.setReadTimeout(TIMEOUT_MILLIS);
                try (InputStream metrics = request.getInputStream()) {
                    return of(new String(metrics.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        } catch (IOException | KubernetesClientException _) {
            return Optional.empty();
        }
    }

    /** The time within which 99 % of the round trips to the farthest member have ended. */
    static Optional<Duration> of(String metrics) {
        return BUCKET
                .matcher(metrics)
                .results()
                .collect(Collectors.groupingBy(bucket -> bucket.group(1)))
                .values()
                .stream()
                .flatMap(buckets -> quantile(buckets).stream())
                .max(Comparator.naturalOrder());
    }

    /** @param buckets in ascending order, each with the count of all that are shorter */
    private static Optional<Duration> quantile(List<MatchResult> buckets) {
        double all = Double.parseDouble(buckets.getLast().group(3));
        return buckets.stream()
                .filter(bucket -> all > 0 && Double.parseDouble(bucket.group(3)) >= QUANTILE * all)
                .findFirst()
                .map(bucket -> bucket.group(2).equals("+Inf")
                        ? LONGEST
                        : Duration.ofMillis((long) Math.ceil(1000 * Double.parseDouble(bucket.group(2)))));
    }
}
