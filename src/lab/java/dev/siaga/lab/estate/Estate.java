package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Progress;
import dev.siaga.lab.Template;
import dev.siaga.lab.maker.Maker;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The estate {@code orders}: one Patroni cluster of two members in each city of a lab, the first city's the primary to begin with. Sees every
 * member from outside the cities, whatever is cut.
 */
public final class Estate extends Databases {
    public static final String NAMESPACE = "orders";
    public static final String SCOPE = "orders-db";
    private static final long SEGMENT = 16L << 20;
    static final String USER = "app";
    static final String PASSWORD = "app";
    private static final Template REPORTING = Template.read("src/test/resources/lab/reporting/city.yaml");
    private static final int MEMBERS = 2;

    private final Maker maker;

    private Estate(Lab lab, Maker maker) {
        super(lab, NAMESPACE, maker.members(), lab.runFolder().resolve("probe"));
        this.maker = maker;
    }

    /** Has it made in every city, and waits until the first accepts writes and the others stream from it. */
    static Estate deploy(Lab lab, Maker maker, Progress progress) {
        return deploy(lab, maker, lab.everyCity(), progress);
    }

    /** The same in only some of the lab's cities. */
    static Estate deploy(Lab lab, Maker maker, List<City> cities, Progress progress) {
        var estate = new Estate(lab, maker);
        maker.prepare(lab);
        cities.parallelStream()
                .forEach(city -> lab.applyManifests(
                        city.name(),
                        maker.manifests(city, cities, lab.overlayFolder(city, "estate"))
                                .toArray(Path[]::new)));
        return estate.awaitFirstPrimary(cities, progress);
    }

    /** The same wait, where the caller has had the manifests applied. */
    static Estate deployedByOthers(Lab lab, Maker maker, Progress progress) {
        return new Estate(lab, maker).awaitFirstPrimary(lab.everyCity(), progress);
    }

    private Estate awaitFirstPrimary(List<City> cities, Progress progress) {
        var first = cities.getFirst();
        Patience.until(
                "one primary in " + first + " and all others streaming",
                maker.toStream().multipliedBy(cities.size()),
                () -> isStreaming(first, cities));
        maker.furnish(awaitPrimary().address());
        progress.say("PostgreSQL: " + first + " is primary, " + first.nearest(cities) + " stream from it");
        return this;
    }

    /** Who made it. */
    Maker maker() {
        return maker;
    }

    /** Gives every city a reporting database; they start while the caller goes on. */
    public static void addReporting(Lab lab) {
        lab.everyCity()
                .forEach(city -> lab.applyManifests(
                        city.name(),
                        REPORTING.overlay(lab.overlayFolder(city, "reporting"), Map.of("city", city.name()))));
    }

    /** Waits until one city is primary and every member of every city with power runs and streams. */
    public void awaitStreaming(City primary, Duration atMost) {
        Patience.until("one primary in " + primary + " and all others streaming", atMost, () -> isStreaming(primary));
    }

    @Override
    public boolean isStreaming(City primary) {
        return isStreaming(primary, lab().powered());
    }

    boolean isStreaming(City primary, List<City> cities) {
        long written = position(primary);
        return cities.stream().allMatch(city -> isWhole(city, city.equals(primary), written));
    }

    /** A member whose WAL is removed says for a moment at each try that it streams. Its position gives it away. */
    private boolean isWhole(City city, boolean primary, long written) {
        var all = members(city).stream().map(DatabaseMember::status).toList();
        if (all.stream().anyMatch(status -> written - status.position() > SEGMENT)) {
            return false;
        }
        var leaders = all.stream()
                .filter(status -> primary ? status.isPrimary() : status.isStandbyLeader() && status.isStreaming())
                .count();
        var replicas = all.stream()
                .filter(status -> status.role().equals("replica") && status.isStreaming())
                .count();
        return leaders == 1 && all.size() >= MEMBERS && replicas == all.size() - 1;
    }

    /** The highest log position among a city's members, in bytes. */
    public long position(City city) {
        return members(city).stream()
                .mapToLong(member -> member.status().position())
                .max()
                .orElse(0);
    }

    /** The address a client in a city writes to: the cluster IP of the Service that Siaga points at the primary. */
    public Optional<String> writeAddress(City city) {
        return address(city, "orders-rw").map(ip -> ip + ":5432");
    }

    /** The address a client in a city reads from. */
    public Optional<String> readAddress(City city) {
        return address(city, "orders-ro").map(ip -> ip + ":5432");
    }

    /** Where a city's customers go. */
    public Optional<String> serviceUrl(City city) {
        return address(city, "orders-api").map(ip -> "http://" + ip + "/orders");
    }

    private Optional<String> address(City city, String service) {
        return Optional.ofNullable(lab().city(city.name())
                        .client()
                        .services()
                        .inNamespace(NAMESPACE)
                        .withName(service)
                        .get())
                .map(found -> found.getSpec().getClusterIP());
    }

    /** Changes the configuration of a city's Patroni, and answers with the whole of it. */
    String configure(City city, String change) throws IOException, InterruptedException {
        var answer = PatroniRest.configure(members(city).getFirst(), change);
        if (answer.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new AssertionError("Patroni of " + city + " refuses the change: " + answer.body());
        }
        return answer.body();
    }

    DatabaseMember standbyLeader(City city) {
        return members(city).stream()
                .filter(member -> member.status().isStandbyLeader())
                .findFirst()
                .orElseThrow();
    }

    DatabaseMember replica(City city) {
        return members(city).stream()
                .filter(member -> member.status().role().equals("replica"))
                .findFirst()
                .orElseThrow();
    }

    /** From now on, who connects to a city's {@link #streamAddress} comes to its members with this role. */
    void pointStreams(City city, String role) {
        lab().city(city.name())
                .client()
                .services()
                .inNamespace(NAMESPACE)
                .withName("orders-db-stream")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"selector\": {\"role\": \"%s\"}}}".formatted(role));
    }

    /** The addresses to which a Service that Siaga keeps in a city leads. */
    List<String> led(City city, String service) {
        var slices = lab().city(city.name()).client().discovery().v1().endpointSlices();
        return Stream.ofNullable(slices.inNamespace(NAMESPACE).withName(service).get())
                .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()))
                .flatMap(List::stream)
                .flatMap(endpoint -> endpoint.getAddresses().stream())
                .toList();
    }

    /** The address at which other cities stream from this one; leads to its primary and to nobody else. */
    public static String streamAddress(City city) {
        return Maker.streamIp(city) + ":5432";
    }
}
