package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Progress;
import dev.siaga.lab.Template;
import dev.siaga.lab.Tools;
import dev.siaga.lab.maker.Maker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What users have without Siaga: one Patroni cluster over all cities, whose leader lock is a key of the stretched etcd. As many members
 * in each city as Siaga's estate, with the same settings and timing. Any city's may be the primary to begin with.
 */
final class StretchedEstate extends Databases {
    private static final String NAMESPACE = "orders-stretched";
    private static final int MEMBERS_OF_A_CITY = 2;
    private static final Path MANIFESTS = Path.of("src/test/resources/lab/stretched");
    private static final Template HAPROXY = Template.read("src/test/resources/lab/stretched/haproxy/city.yaml");

    private StretchedEstate(Lab lab) {
        super(lab, NAMESPACE, Maker.MANIFESTS.members(), lab.runFolder().resolve("stretched"));
    }

    /** Applies the manifests in every city, and waits until one member accepts writes and all others stream from it. */
    static StretchedEstate deploy(Lab lab, Progress progress) {
        var estate = new StretchedEstate(lab);
        City.ALL.parallelStream().forEach(city -> {
            OperatorInstall.giveCertificates(lab, city, NAMESPACE);
            lab.applyManifests(
                    city.name(), Tools.repository().resolve(MANIFESTS).resolve(city.name()));
        });
        estate.awaitStreaming(Duration.ofSeconds(120));
        progress.say("stretched Patroni: " + estate.roles());
        return estate;
    }

    /** Waits until every member runs, one of them as primary and the others streaming. */
    void awaitStreaming(Duration atMost) {
        Patience.until(
                "one stretched primary and all others streaming",
                atMost,
                () -> primary()
                        .map(DatabaseMember::city)
                        .filter(this::isStreaming)
                        .isPresent(),
                () -> ": " + states());
    }

    @Override
    public boolean isStreaming(City primary) {
        var powered = lab().powered();
        var followers = powered.stream()
                .flatMap(city -> members(city).stream())
                .map(DatabaseMember::status)
                .filter(MemberStatus::isStreaming)
                .count();
        return primary().map(DatabaseMember::city).filter(primary::equals).isPresent()
                && followers == (long) MEMBERS_OF_A_CITY * powered.size() - 1;
    }

    /** What {@code patronictl switchover} does: asks the leader, which answers once it is done. */
    void switchOver(City to) throws IOException, InterruptedException {
        var leader = awaitPrimary();
        var candidate = members(to).getFirst();
        var answer = PatroniRest.switchover(leader, candidate.pod());
        if (answer.statusCode() != 200) {
            throw new IllegalStateException("Patroni refused: " + answer.statusCode() + " " + answer.body());
        }
    }

    /** Whether commits wait for two other members: one of them is in another city. Returns when Patroni has chosen them. */
    void commitsWait(boolean wanted) {
        var leader = awaitPrimary();
        try {
            PatroniRest.configure(
                    leader, "{\"synchronous_mode\": %s, \"synchronous_node_count\": 2}".formatted(wanted));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        Patience.until(
                "commits to wait for " + (wanted ? "two members" : "nobody"),
                Duration.ofSeconds(60),
                () -> Superuser.ask(leader, "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'")
                        .equals(wanted ? "2" : "0"),
                this::states);
    }

    /** Starts a write probe and a writer in each city, whose logs are in a folder. */
    Judges underLoad(Path folder) throws IOException {
        var judges = Judges.start(this, folder);

        for (City city : City.ALL) {
            judges.startWriter(city, StretchedWriterMain.class, memberFiles(), BenchContender.ROWS_PER_SECOND);
        }
        return judges;
    }

    /** Puts the sample's PgBouncer into every city, with an HAProxy that leads it to the primary. */
    LabPooler pooler() {
        String servers = City.ALL.stream()
                .flatMap(city -> members(city).stream())
                .map(member -> "server %s %s".formatted(member.pod(), member.address()))
                .collect(Collectors.joining("\n          "));
        City.ALL.parallelStream().forEach(city -> {
            lab().applyManifests(
                            city.name(),
                            HAPROXY.overlay(lab().overlayFolder(city, "haproxy"), Map.of("servers", servers)));
            lab().kubectl(city.name()).awaitRollout(NAMESPACE, "haproxy");
        });
        return LabPooler.sample(lab(), NAMESPACE);
    }

    List<String> memberFiles() {
        return City.ALL.stream().map(city -> membersFile(city).toString()).toList();
    }
}
