package dev.siaga.lab.scale;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;

/**
 * Patroni's REST interface of all members of all estates: one server that listens on every Pod's address and is the member whose address it was asked
 * at. The first member of each estate leads, and the second streams from it. Timing is that of Patroni's defaults.
 */
public final class SimulatedPatroni implements AutoCloseable {
    static final int PORT = 8008;
    public static final String SYSTEM = "7710210265895350467";
    private static final long START = 67_108_864L;
    private static final int BACKLOG = 4096;

    private static final String HEALTH = """
            {"state": "running", %s, "server_version": 150018, "timeline": %d, "database_system_identifier": "%s",
             "patroni": {"version": "4.1.5", "scope": "orders-db", "name": "%s"}}""";
    private static final String PRIMARY = """
            "role": "primary", "xlog": {"location": %d}, "replication": %s""";
    private static final String IN_RECOVERY = """
            "role": "%s",
            "xlog": {"received_location": %2$d, "replayed_location": %2$d, "replayed_timestamp": null, "paused": false}""";
    private static final String STREAMING = ", \"replication_state\": \"streaming\"";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server;
    private final Map<String, ImitatedCluster> clusters = new ConcurrentHashMap<>();
    private final Map<String, String> pods = new ConcurrentHashMap<>();
    private final LongAdder asked = new LongAdder();
    private volatile long endOfBandung = Long.MAX_VALUE;

    public SimulatedPatroni() throws IOException {
        server = HttpServer.create(new InetSocketAddress("0.0.0.0", PORT), BACKLOG);
        server.createContext("/", this::answer);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    /** From now on the member of this name answers at this address. */
    public void serve(String address, String pod) {
        serve(address, pod, ImitatedCluster.primary());
    }

    /** The same for one of several members of a cluster. */
    void serve(String address, String pod, ImitatedCluster cluster) {
        clusters.put(address, cluster);
        pods.put(address, pod);
    }

    /** Nothing more comes from there. */
    void loseBandung() {
        endOfBandung = position(false);
    }

    /** Whether the member at this address followed Bandung, and is primary now. */
    boolean promoted(String address) {
        return pods.containsKey(address) && clusters.get(address).promoted() && leads(pods.get(address));
    }

    private static boolean leads(String pod) {
        return pod.endsWith("-0");
    }

    /** How many questions were asked so far. */
    long asked() {
        return asked.sum();
    }

    private void answer(HttpExchange exchange) throws IOException {
        asked.increment();
        String address = exchange.getLocalAddress().getAddress().getHostAddress();
        String pod = pods.get(address);
        if (pod == null) {
            send(exchange, HttpURLConnection.HTTP_UNAVAILABLE, "nobody is here yet");
            return;
        }
        ImitatedCluster cluster = clusters.get(address);
        if (exchange.getRequestMethod().equals("PATCH")) {
            cluster.patch(JSON.readValue(exchange.getRequestBody(), ObjectNode.class));
        }
        switch (exchange.getRequestURI().getPath()) {
            case "/config" -> send(exchange, HttpURLConnection.HTTP_OK, cluster.configuration());
            case "/history" ->
                send(
                        exchange,
                        HttpURLConnection.HTTP_OK,
                        cluster.promoted() ? "[[1, %d, \"promoted\"]]".formatted(position(true)) : "[]");
            case "/health" -> send(exchange, HttpURLConnection.HTTP_OK, health(pod, cluster));
            case "/primary" ->
                send(
                        exchange,
                        leads(pod) && !cluster.standsBy()
                                ? HttpURLConnection.HTTP_OK
                                : HttpURLConnection.HTTP_UNAVAILABLE,
                        health(pod, cluster));
            default -> send(exchange, HttpURLConnection.HTTP_NOT_FOUND, "{}");
        }
    }

    private String health(String pod, ImitatedCluster cluster) {
        boolean standsBy = cluster.standsBy();
        long position = position(cluster.followedBandung());
        String state;
        if (leads(pod) && !standsBy) {
            state = PRIMARY.formatted(position, cluster.followers(followers()));
        } else {
            boolean streams = !leads(pod) || !bandungLost() && !cluster.receivesNothing();
            state = IN_RECOVERY.formatted(leads(pod) ? "standby_leader" : "replica", position)
                    + (streams ? STREAMING : "");
        }
        return HEALTH.formatted(state, cluster.followedBandung() && !standsBy ? 2 : 1, SYSTEM, pod);
    }

    private List<String> followers() {
        return bandungLost()
                ? List.of("orders-db-1", OtherCities.leader("surabaya"))
                : List.of("orders-db-1", OtherCities.leader("surabaya"), OtherCities.leader("bandung"));
    }

    boolean bandungLost() {
        return endOfBandung != Long.MAX_VALUE;
    }

    /** A kilobyte a second is written. */
    long position(boolean writtenInBandung) {
        return Math.min(START + System.currentTimeMillis(), writtenInBandung ? endOfBandung : Long.MAX_VALUE);
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.getResponseHeaders().add("Connection", "close"); // as Patroni's own server, which speaks HTTP/1.0
        exchange.sendResponseHeaders(status, body.length);
        try (var out = exchange.getResponseBody()) {
            out.write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
