package dev.siaga.lab.maker;

import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Makes the estate's database in the namespace {@code orders} of each city, the way people do who run it so. In every
 * city PostgreSQL's superuser is {@code postgres} with the password {@code lab-superuser}, and its client {@code app}, {@code app}.
 */
public interface Maker {
    /** The lab's own manifests, and nobody's operator. */
    Maker MANIFESTS = new OwnManifests(true);

    /** The same, as a user has it who is yet to add the fencing agent. */
    Maker WITHOUT_AGENTS = new OwnManifests(false);

    /** The makers that {@code make demo MAKER=} knows. */
    static List<Maker> all() {
        return List.of(new Zalando(), new Percona(), new CloudNativePg());
    }

    /** Finds one of them by its name. */
    static Maker named(String name) {
        return all().stream()
                .filter(maker -> maker.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("MAKER=%s is none of: %s"
                        .formatted(name, all().stream().map(Maker::name).collect(Collectors.joining(", ")))));
    }

    /** As Siaga calls it, too. */
    String name();

    /** The set of tools/nodes/catalog.py that its labs need. */
    default String images() {
        return name();
    }

    /** The arguments for tools/install. */
    List<String> tools();

    /** Starts what its manifests need outside the cities. */
    default void prepare(Lab lab) {}

    /**
     * Files and kustomization folders for one city, to be applied in this order. The first of all cities begins as primary, the others follow it.
     *
     * @param folder where what differs from city to city may be written
     */
    List<Path> manifests(City city, List<City> all, Path folder);

    /** What the members' Pods carry, and no other Pod. */
    Map<String, String> members();

    /** The claim that holds a member's data, and the folder of the data in it. */
    Data data(String pod);

    /** Where a member's data is. */
    record Data(String claim, String folder) {}

    /** The line of a CityCluster's spec that says where the city's database is. */
    String database(City city);

    /** The line of the FailoverPolicy's spec with the engine's timing. */
    default String timing() {
        return "patroni: {ttl: 20s, loopWait: 2s, retryTimeout: 3s}";
    }

    /** Whether the primary keeps a replication slot for each other city. */
    default boolean keepsSlots() {
        return true;
    }

    /** How long each city adds to the time until all stream: they start at once and share the machine. */
    default Duration toStream() {
        return Duration.ofSeconds(40);
    }

    /** Whether a member that starts after a crash tells where its log ended: without that Siaga can't always say what a failover cost. */
    boolean tellsLogEnd();

    /** Every city streams: gives the estate's clients what they need, at the primary's address, where the manifests haven't. */
    default void furnish(String primary) {}

    /** The address at which other cities stream from this one. */
    static String streamIp(City city) {
        return "10." + city.number() + ".254.10";
    }
}
