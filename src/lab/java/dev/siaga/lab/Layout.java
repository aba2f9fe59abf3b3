package dev.siaga.lab;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a lab is made of.
 *
 * @param cities the first begins as primary. An even number gets a witness
 * @param disks the size, such as {@code 900m}, of the disk that a city's volumes share and that can be filled; it is kept in memory
 * @param operators replicas of Siaga in each city
 * @param settings of Siaga, as environment variables, beside those of every lab
 * @param quorumUsers whether the quorum asks who speaks, and lets each city write only what is its own
 * @param release of Siaga, at the start
 * @param defaultPolicy whether the FailoverPolicy leaves out the optional fields, instead of having short timeouts
 * @param byPlugin whether {@code kubectl siaga install} installs Siaga. The quorum then runs in Pods, and a witness is a
 *     Kubernetes cluster. Otherwise its members are processes of the hosts, which start sooner and take more kinds of faults
 */
public record Layout(
        List<City> cities,
        Map<City, String> disks,
        int operators,
        Map<String, String> settings,
        boolean quorumUsers,
        Release release,
        boolean defaultPolicy,
        boolean byPlugin) {
    /** Instead of a size: a disk of 2 GB that can also stall. */
    public static final String STALLABLE = "stallable";

    /** The three cities of the design. */
    public static final Layout THREE = new Layout(City.ALL, Map.of(), 2, Map.of(), true, Release.THIS, false, false);

    /** Five of them, with one operator each: a machine of two processors starts no more in time. */
    public static final Layout FIVE = new Layout(City.FIVE, Map.of(), 1, Map.of(), true, Release.THIS, false, false);

    /** Jakarta and Bandung, with the witness in Surabaya. */
    public static final Layout TWO =
            new Layout(City.ALL.subList(0, 2), Map.of(), 2, Map.of(), true, Release.THIS, false, false);

    public Layout {
        cities = List.copyOf(cities);
        disks = Map.copyOf(disks);
        settings = Map.copyOf(settings);
    }

    /** The place that runs only a member of the quorum. */
    public Optional<City> witness() {
        return cities.size() % 2 == 0 ? Optional.of(City.FIVE.get(cities.size())) : Optional.empty();
    }

    /** The cities and the witness. */
    public List<City> places() {
        return Stream.concat(cities.stream(), witness().stream()).toList();
    }

    /** The third is for the reporting database, which five cities have no processor time for. */
    int nodes(City place) {
        if (!cities.contains(place)) {
            return 1;
        }
        return cities.size() > 3 ? 2 : 3;
    }

    /** The same with disks that can be filled. */
    public Layout with(Map<City, String> sizes) {
        return new Layout(cities, sizes, operators, settings, quorumUsers, release, defaultPolicy, byPlugin);
    }

    /** Before a rewind, the guards keep no copy on a disk that is nine tenths full, as this machine's may be. */
    public Layout withRoomForCopies() {
        return with(cities.stream().collect(Collectors.toMap(city -> city, _ -> "2g")));
    }

    /** The same with one more setting of Siaga. */
    public Layout with(String setting, String value) {
        var all = new TreeMap<>(settings);
        all.put(setting, value);
        return new Layout(cities, disks, operators, all, quorumUsers, release, defaultPolicy, byPlugin);
    }

    /** The same with as many replicas of Siaga in each city. */
    public Layout withOperators(int replicas) {
        return new Layout(cities, disks, replicas, settings, quorumUsers, release, defaultPolicy, byPlugin);
    }

    /** The same with a quorum that lets everybody do everything who has a certificate. */
    public Layout withoutQuorumUsers() {
        return new Layout(cities, disks, operators, settings, false, release, defaultPolicy, byPlugin);
    }

    /** The same but for what a lab that runs can be given: settings of Siaga, and more replicas. */
    public Layout anySiaga() {
        return new Layout(cities, disks, 1, Map.of(), quorumUsers, release, defaultPolicy, byPlugin);
    }

    /** The same with a FailoverPolicy that has the defaults. */
    public Layout withDefaultPolicy() {
        return new Layout(cities, disks, operators, settings, quorumUsers, release, true, byPlugin);
    }

    /** The same, installed as a user does it. */
    public Layout installedByPlugin() {
        return new Layout(cities, disks, operators, settings, quorumUsers, release, defaultPolicy, true);
    }

    /** The same with another release of Siaga. */
    public Layout with(Release other) {
        return new Layout(cities, disks, operators, settings, quorumUsers, other, defaultPolicy, byPlugin);
    }
}
