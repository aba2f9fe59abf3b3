package dev.siaga.adapter.patroni;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.patroni.PatroniAnswer.Answered;
import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import dev.siaga.lab.Tools;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two real Patroni clusters, one of which follows the other: which is which changes with the tests, and each begins with a standby that streams. */
abstract class TwoClusters {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();
    static final Optional<String> VERSION =
            Optional.ofNullable(System.getenv("PATRONI")).filter(version -> !version.isBlank());

    @TempDir
    private static Path folder;

    static SingleCity city;
    static RealPatroni primary;
    static RealPatroni standby;

    @Inject
    PatroniClient client;

    @BeforeAll
    static void start() {
        Path patroni =
                VERSION.map(Tools::patroni).orElseGet(() -> Tools.installed().patroni());
        city = SingleCity.start(folder.resolve("run"));
        city.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(RealPatroni.NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        city.client()
                .resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withName("default")
                        .withNamespace(RealPatroni.NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        primary = new RealPatroni(city, patroni, folder, 1, Optional.empty());
        // A standby that finds no primary twice gives up for good.
        Patience.until("the first primary", PATIENCE, primary::accepts);
        standby = new RealPatroni(city, patroni, folder, 2, Optional.of(primary));
    }

    @AfterAll
    static void stop() {
        List.of(primary, standby).forEach(RealPatroni::close);
        city.close();
    }

    @BeforeEach
    void oneStreamsFromTheOther() {
        until(
                "one primary and a standby that streams",
                () -> is(primary, Role.PRIMARY)
                        && status(standby)
                                .filter(s -> s.role() == Role.STANDBY_LEADER && s.streams())
                                .isPresent());
        // A new cluster streams before it has stored its configuration, and refuses changes until then.
        until("its configuration", () -> client.config(standby.open()) instanceof Answered);
    }

    /** As a planned move does it: the old primary first turns to the new one, which is then promoted. */
    void handOver(ObjectNode old) {
        change(primary, new Upkeep(old));
        until(
                "no primary",
                () -> !client.isPrimary(primary.open()).equals(new Answered<>(true)) && !is(primary, Role.PRIMARY));
        change(standby, ConfigPatch.promote());
        until("the new primary", () -> is(standby, Role.PRIMARY));
        swap();
    }

    /** Turns the old primary to the standby, without a slot. */
    static ObjectNode following(RealPatroni other) {
        return ConfigPatch.follow("127.0.0.1", other.port(), Optional.empty()).document();
    }

    static void swap() {
        RealPatroni old = primary;
        primary = standby;
        standby = old;
    }

    static Map<String, String> lock() {
        return lock(primary);
    }

    static Map<String, String> lock(RealPatroni member) {
        return annotations(member, "leader");
    }

    /** Until its lock was renewed three times: then what was configured before is in effect. */
    void awaitLoops(RealPatroni member) {
        for (int loop = 1; loop <= 3; loop++) {
            Map<String, String> before = lock(member);
            client.patch(member.open(), ConfigPatch.nothing());
            until("another renewal", () -> !lock(member).equals(before));
        }
    }

    /** The primary's configuration as its API server has it. */
    static JsonNode stored() {
        return document(annotations(primary, "config").get("config"));
    }

    private static Map<String, String> annotations(RealPatroni member, String of) {
        return city.client()
                .configMaps()
                .inNamespace(RealPatroni.NAMESPACE)
                .withName(member.scope() + "-" + of)
                .get()
                .getMetadata()
                .getAnnotations();
    }

    Optional<MemberStatus> status(RealPatroni member) {
        return client.status(member.open()).asOptional();
    }

    /** Whose receipts Siaga relies on. */
    Set<String> counted() {
        return status(primary).orElseThrow().counted();
    }

    /** What PostgreSQL says of the receipts of each that streams from the primary. */
    List<String> syncStates() {
        return status(primary).orElseThrow().replication().stream()
                .map(Replication::syncState)
                .toList();
    }

    boolean is(RealPatroni member, Role role) {
        return status(member).filter(s -> s.running() && s.role() == role).isPresent();
    }

    void change(RealPatroni member, String document) {
        change(member, new Upkeep(document(document)));
    }

    void change(RealPatroni member, ConfigPatch patch) {
        untilTaken(() -> client.patch(member.open(), patch));
    }

    void change(RealPatroni member, Upkeep upkeep) {
        untilTaken(() -> client.putRight(member.open(), upkeep));
    }

    /** Patroni answers with a conflict until its watch has shown it the change before. */
    private static void untilTaken(Callable<PatroniAnswer<PatroniConfig>> change) {
        var answer = Patience.untilFound(
                "an answer that is no conflict",
                PATIENCE,
                () -> Optional.of(change.call()).filter(said -> !(said instanceof PatroniAnswer.Conflict)),
                () -> "");
        assertInstanceOf(Answered.class, answer, answer::toString);
    }

    static ObjectNode document(String text) {
        try {
            return (ObjectNode) JSON.readTree(text.replace('\'', '"'));
        } catch (IOException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static JsonNode configuration(RealPatroni member) {
        URI address = member.open().address().resolve("/config");
        try (var http = HttpClient.newHttpClient()) {
            return JSON.readTree(
                    http.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                            .body());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    void until(String what, Callable<Boolean> condition) {
        Patience.until(what, PATIENCE, condition);
    }
}
