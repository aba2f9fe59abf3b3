package dev.siaga.lab.scale;

import dev.siaga.lab.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The documents of the other two cities of all estates, as their operators would renew them: each city through its own member of the quorum, under a
 * session of its own. Many beacons go into one transaction, which costs the machine less than their own operators would, and the quorum as much to keep.
 */
final class OtherCities implements AutoCloseable {
    private static final List<String> CITIES = List.of("bandung", "surabaya");
    /** etcd allows 128 operations. */
    private static final int IN_ONE = 100;

    private static final int LEASE_SECONDS = 15;
    private static final int RENEW_SECONDS = 3;

    private static final String BEACON = """
            {%s,"role":"%s","members":2,"healthy":2,"permitEpoch":%3$d,"fencedEpoch":0,"highestEpoch":%3$d,
             "leader":"%4$s","seal":%5$s,"watch":{"streaming":%6$s}}""";
    private static final String RECEIPTS = """
            {"waits":true,"members":{"jakarta":["orders-db-0"],"bandung":["%s"],"surabaya":["%s"]}}""".formatted(leader("bandung"), leader("surabaya"));
    /** Surabaya has its answer ready before Jakarta asks: so only Jakarta's operator is measured. */
    private static final String SEAL = """
            {"epoch":1,"suspicion":1,"has":["%s"]}""".formatted(leader("surabaya"));

    private final QuorumAccess quorum;
    private final List<String> members;
    private final Map<ScaleEstate, ImitatedCluster> estates;
    private final SimulatedPatroni patroni;
    private final Progress progress;
    private final Map<String, Future<?>> renewing = new HashMap<>();
    private final Instant since = Instant.now();
    private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(CITIES.size());
    private final AtomicInteger late = new AtomicInteger();

    /**
     * @param members of these two cities at the quorum, in the order of their names
     * @param estates each with its cluster in Jakarta
     */
    OtherCities(
            QuorumAccess quorum,
            List<String> members,
            Map<ScaleEstate, ImitatedCluster> estates,
            SimulatedPatroni patroni,
            Progress progress) {
        this.quorum = quorum;
        this.members = members;
        this.estates = estates;
        this.patroni = patroni;
        this.progress = progress;
    }

    static String leader(String city) {
        return "orders-" + city + "-0";
    }

    void start() throws IOException, InterruptedException {
        for (int city = 0; city < CITIES.size(); city++) {
            var at = city;
            var lease = lease(members.get(city));
            renew(at, lease);
            renewing.put(
                    CITIES.get(city),
                    clock.scheduleAtFixedRate(
                            () -> attempt(at, lease), RENEW_SECONDS, RENEW_SECONDS, TimeUnit.SECONDS));
        }
    }

    /** Its session ends by itself, and with it its beacons and its primacy. */
    void loseBandung() {
        renewing.get("bandung").cancel(false);
    }

    /** How many rounds failed or took longer than the time to the next. */
    int late() {
        return late.get();
    }

    private void attempt(int city, String lease) {
        var start = System.nanoTime();
        try {
            renew(city, lease);
        } catch (IOException e) {
            late.incrementAndGet();
            progress.say("the beacons of %s: %s".formatted(CITIES.get(city), e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(RENEW_SECONDS)) {
            late.incrementAndGet();
        }
    }

    private String lease(String member) throws IOException, InterruptedException {
        var id = Pattern.compile("\"ID\":\"(\\d+)\"")
                .matcher(quorum.call(member, "lease/grant", "{\"TTL\": %d}".formatted(LEASE_SECONDS)));
        if (!id.find()) {
            throw new IOException("no lease was granted");
        }
        return id.group(1);
    }

    private void renew(int city, String lease) throws IOException, InterruptedException {
        quorum.call(members.get(city), "lease/keepalive", "{\"ID\": \"%s\"}".formatted(lease));
        List<String> puts = estates.keySet().stream()
                .flatMap(estate -> documents(CITIES.get(city), estate, lease))
                .toList();
        for (List<String> some :
                puts.stream().gather(Gatherers.windowFixed(IN_ONE)).toList()) {
            quorum.call(members.get(city), "kv/txn", "{\"success\": [" + String.join(",", some) + "]}");
        }
    }

    /** The city's beacon, and its primacy where it has that. */
    private Stream<String> documents(String city, ScaleEstate estate, String lease) {
        boolean primary = estate.primary().equals(city);
        boolean moved = estates.get(estate).promoted();
        String database =
                "\"city\":\"%s\",\"systemIdentifier\":\"%s\",\"timeline\":%d,\"position\":%d,\"fenceGraceMillis\":32000"
                        .formatted(city, SimulatedPatroni.SYSTEM, moved ? 2 : 1, patroni.position(estate.standby()));
        boolean sealed = estate.synchronous() && estate.standby() && patroni.bandungLost() && !moved && !primary;
        int epoch = moved ? 2 : estate.standby() ? 1 : 0;
        String beacon = put(
                estate,
                "cities/" + city,
                lease,
                BEACON.formatted(
                        database,
                        primary ? "PRIMARY" : "STANDBY",
                        epoch,
                        leader(city),
                        sealed ? SEAL : "null",
                        !primary && !sealed));
        if (!primary) {
            return Stream.of(beacon);
        }
        return Stream.of(
                put(estate, "epoch", "0", """
                        {%s,"epoch":1,"floor":0,"leaseMillis":%d,"since":"%s","receipts":%s}""".formatted(
                                database, LEASE_SECONDS * 1000, since, estate.synchronous() ? RECEIPTS : "null")),
                put(estate, "holder", lease, "{\"city\":\"%s\",\"epoch\":1}".formatted(city)),
                beacon);
    }

    private static String put(ScaleEstate estate, String key, String lease, String value) {
        return "{\"requestPut\": {\"key\": \"%s\", \"value\": \"%s\", \"lease\": \"%s\"}}"
                .formatted(base64("/siaga/%s/orders/%s".formatted(estate.namespace(), key)), base64(value), lease);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
