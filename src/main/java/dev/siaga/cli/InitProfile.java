package dev.siaga.cli;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which timeouts {@code init} writes, and why.
 *
 * @param why a sentence for the manifests
 */
record InitProfile(Kind kind, String why) {
    enum Kind {
        FAST,
        STANDARD
    }

    /** A renewal needs up to four round trips, and the fast profile has one every second. */
    private static final Duration LONGEST_ROUND_TRIP = Duration.ofMillis(250);

    private static final String AGENT =
            "An automatic failover needs the fencing agent in every member: run init with --cluster-patch=CITY (docs/agent.md).";

    private static final Map<String, String> PROVIDER_BY_VERSION =
            Map.of("-eks-", "EKS", "-gke.", "GKE", "-aliyun", "ACK", "+IKS", "IKS");
    private static final Map<String, String> PROVIDER_BY_HOST =
            Map.of(".azmk8s.io", "AKS", ".k8s.ondigitalocean.com", "DOKS", ".linodelke.net", "LKE");

    /**
     * What was found out about one city.
     *
     * @param provider who manages its control plane
     * @param roundTrip to the farthest other city
     */
    record Surroundings(Optional<String> provider, Optional<Duration> roundTrip) {
        static Surroundings of(Cluster cluster, String operators) {
            return new Surroundings(
                    InitProfile.provider(
                            cluster.client().getKubernetesVersion().getGitVersion(),
                            cluster.client().getMasterUrl().getHost()),
                    QuorumLatency.read(cluster, operators));
        }
    }

    static InitProfile named(String name) {
        return new InitProfile(
                switch (name) {
                    case "fast" -> Kind.FAST;
                    case "standard" -> Kind.STANDARD;
                    default -> throw new Problem("--profile must be fast or standard, or be left out");
                },
                "You chose it with --profile.");
    }

    /** The fast one, unless a city speaks against it. */
    static InitProfile chosen(Map<String, Surroundings> cities) {
        for (var city : cities.entrySet()) {
            if (city.getValue().provider().isPresent()) {
                return new InitProfile(
                        Kind.STANDARD,
                        "The control plane of %s is managed (%s), and its maintenance can pause the API server."
                                .formatted(
                                        city.getKey(),
                                        city.getValue().provider().get()));
            }
        }
        return cities.values().stream()
                .flatMap(city -> city.roundTrip().stream())
                .max(Comparator.naturalOrder())
                .map(longest -> new InitProfile(
                        longest.compareTo(LONGEST_ROUND_TRIP) > 0 ? Kind.STANDARD : Kind.FAST,
                        "Between the cities, 99 %% of the quorum's round trips take at most %d ms. The fast profile allows %d ms."
                                .formatted(longest.toMillis(), LONGEST_ROUND_TRIP.toMillis())))
                .orElseGet(() -> new InitProfile(
                        Kind.FAST,
                        "The network between the cities couldn't be measured. The fast profile needs round trips below %d ms."
                                .formatted(LONGEST_ROUND_TRIP.toMillis())));
    }

    static Optional<String> provider(String version, String host) {
        return Stream.concat(
                        PROVIDER_BY_VERSION.entrySet().stream().filter(mark -> version.contains(mark.getKey())),
                        PROVIDER_BY_HOST.entrySet().stream().filter(mark -> host.endsWith(mark.getKey())))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    boolean isFast() {
        return kind == Kind.FAST;
    }

    String choice() {
        return "Profile: %s. %s".formatted(isFast() ? "fast" : "standard", why);
    }

    /** Comments for the manifests of Patroni's estates: the choice, and what belongs to it outside of them. */
    List<String> notes() {
        if (!isFast()) {
            return List.of(
                    choice(), "For a shorter failover, run init with --profile fast (docs/failover-time.md).", AGENT);
        }
        return List.of(
                choice(),
                "The primary stops if its API server pauses for 3 s, or the quorum for 4 s. If that can happen, run init with --profile standard.",
                "These settings belong to the fast profile (docs/failover-time.md):",
                "  PostgreSQL: wal_retrieve_retry_interval=200ms wal_receiver_timeout=5s wal_sender_timeout=5s",
                "  libpq: connect_timeout=2 tcp_user_timeout=3000 keepalives_idle=2 keepalives_interval=1 target_session_attrs=read-write",
                "  JDBC: connectTimeout=1&socketTimeout=3&tcpKeepAlive=true&targetServerType=primary, if no query takes 3 s",
                AGENT);
    }
}
