package dev.siaga.lab.scale;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private static final String CONFIG = """
            {"ttl": 30, "loop_wait": 10, "retry_timeout": 10, "failsafe_mode": false,%s
             "slots": {"siaga_bandung": {"type": "physical"}, "siaga_surabaya": {"type": "physical"}},
             "postgresql": {"use_pg_rewind": true, "use_slots": true, "parameters": {"wal_log_hints": "on"}}}""";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server;
    private final Map<String, StandbyCluster> standby = new ConcurrentHashMap<>();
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
        pods.put(address, pod);
    }

    /** The members at these addresses are one cluster, which follows Bandung. */
    void standBy(List<String> addresses) {
        var cluster = new StandbyCluster();
        addresses.forEach(address -> standby.put(address, cluster));
    }

    /** Nothing more comes from there. */
    void loseBandung() {
        endOfBandung = position(false);
    }

    /** Whether the member at this address followed Bandung, and is primary now. */
    boolean promoted(String address) {
        return standby.containsKey(address) && standby.get(address).promoted() && leads(pods.get(address));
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
        Optional<StandbyCluster> cluster = Optional.ofNullable(standby.get(address));
        if (cluster.isPresent() && exchange.getRequestMethod().equals("PATCH")) {
            cluster.get().patch(JSON.readTree(exchange.getRequestBody()));
        }
        String role =
                !leads(pod) ? "replica" : cluster.isEmpty() || cluster.get().promoted() ? "primary" : "standby_leader";
        int timeline = cluster.filter(StandbyCluster::promoted).isPresent() ? 2 : 1;
        long position = position(cluster.isPresent());
        switch (exchange.getRequestURI().getPath()) {
            case "/config" ->
                send(
                        exchange,
                        HttpURLConnection.HTTP_OK,
                        CONFIG.formatted(
                                cluster.map(StandbyCluster::configuration).orElse("")));
            case "/history" ->
                send(
                        exchange,
                        HttpURLConnection.HTTP_OK,
                        timeline == 1 ? "[]" : "[[1, %d, \"promoted\"]]".formatted(position));
            case "/health" -> send(exchange, HttpURLConnection.HTTP_OK, health(pod, role, timeline, position));
            case "/primary" ->
                send(
                        exchange,
                        role.equals("primary") ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE,
                        health(pod, role, timeline, position));
            default -> send(exchange, HttpURLConnection.HTTP_NOT_FOUND, "{}");
        }
    }

    private String health(String pod, String role, int timeline, long position) {
        boolean streams = role.equals("replica") || role.equals("standby_leader") && position < endOfBandung;
        String log = role.equals("primary")
                ? "{\"location\": %d}".formatted(position)
                : "{\"received_location\": %1$d, \"replayed_location\": %1$d, \"replayed_timestamp\": null, \"paused\": false}"
                        .formatted(position);
        return """
                {"state": "running", "role": "%s", "server_version": 150018, "xlog": %s, "timeline": %d,%s
                 "database_system_identifier": "%s", "patroni": {"version": "4.1.5", "scope": "orders-db", "name": "%s"}}""".formatted(role, log, timeline, streams ? " \"replication_state\": \"streaming\"," : "", SYSTEM, pod);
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
