package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.maker.Maker;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A running estate gets the fencing agents as the manual says. Then its primary must stop, whatever else is dead. */
@Tag("slow")
class AgentFenceIT extends FaultScenario {
    private static final Duration LEASE = Duration.ofSeconds(8);
    private static final int BUSY_BACKENDS = 30;

    private record Trouble(String name, Step begin, Step end) {}

    private interface Step {
        void on(DatabaseMember primary) throws Exception;
    }

    private boolean patched;

    @Override
    Layout layout() {
        return Layout.TWO.withOperators(1).with(Map.of(City.JAKARTA, Layout.STALLABLE, City.BANDUNG, Layout.STALLABLE));
    }

    @Override
    Maker maker() {
        return Maker.WITHOUT_AGENTS;
    }

    @Test
    @Order(1)
    @Fault("add-agent")
    void the_patch_of_init_makes_the_fence_work_and_moves_no_primary_to_another_city() throws IOException {
        new FenceWatch(running()).awaitUnsound(old(), "kubectl siaga init --cluster-patch");
        assertFalse(running().policies().record(old()).orElseThrow().fenceWorks());

        addAgents();

        assertNothingMoved();
        tell("add-agent");
    }

    @Test
    @Order(2)
    @Fault("fence")
    void a_partitioned_primary_without_an_operator_stops_whatever_else_is_broken() throws Exception {
        addAgents();
        List<Trouble> troubles = troubles();
        for (Trouble trouble : troubles) {
            play(trouble);
        }
        running().judges().tell("fence cases=" + troubles.size());
    }

    @Test
    @Order(3)
    @Fault("storage-stall")
    void a_primary_whose_disk_has_stalled_is_replaced_without_a_human() throws Exception {
        addAgents();
        giveUpSoon();
        var disk = lab().disk(old().name());

        faultBegins();
        disk.stall();
        try {
            takenOver("storage-stall");
        } finally {
            disk.resume();
        }
    }

    /** PostgreSQL reuses its WAL segments, so it goes on running, and Patroni finds nothing wrong. */
    @Test
    @Order(4)
    @Fault("data-volume-full")
    void a_primary_that_answers_with_a_full_disk_is_replaced_without_a_human() throws Exception {
        addAgents();
        giveUpSoon();

        faultBegins();
        try (var _ = new FullDisk(this)) {
            running()
                    .until(
                            "the city to name the cause",
                            PATIENCE,
                            () -> client(old()).v1().events().inNamespace(Estate.NAMESPACE).list().getItems().stream()
                                    .anyMatch(event -> event.getMessage().contains("its data volume is full")));
            takenOver("data-volume-full");
        }
    }

    @Test
    @Order(5)
    @Fault("agent-switchover")
    void a_switchover_and_a_synchronous_failover_lose_nothing_under_the_launcher() throws Exception {
        addAgents();
        City other = others().getFirst();
        running().bringPrimary(other, PATIENCE);
        running().policies().withdrawMove();
        tell("agent-switchover");

        patchPolicy("{\"onReplicasLost\": \"Degrade\"}");
        running().commitsWait(true);
        Instant fault = Instant.now();
        lab().cutOff(other.name());
        Replacement.await(running(), other, fault, old(), PATIENCE);

        assertEquals(List.of(), lost());
    }

    private List<Trouble> troubles() {
        return List.of(
                new Trouble("cpu-starved", this::starve, primary -> pod(primary).delete()),
                new Trouble(
                        "disk-stalled",
                        primary -> lab().disk(primary.city().name()).stall(),
                        primary -> lab().disk(primary.city().name()).resume()),
                new Trouble("agent-killed", this::killAgent, _ -> {}),
                new Trouble("agent-frozen", primary -> freeze(primary, "java"), this::thaw),
                new Trouble("patroni-frozen", primary -> freeze(primary, "patroni"), this::thaw),
                new Trouble("patroni-paused", setting("pause", true), setting("pause", false)),
                new Trouble("patroni-failsafe", setting("failsafe_mode", true), setting("failsafe_mode", false)));
    }

    private void play(Trouble trouble) throws Exception {
        City from = running().settle();
        running().awaitWrites(lab().everyCity(), PATIENCE);
        new FenceWatch(running()).awaitGuarded(from, LEASE);
        DatabaseMember primary = running().estate().awaitPrimary();

        trouble.begin().on(primary);
        Instant fault = Instant.now();
        lab().cutOff(from.name());
        lab().operator(from.name()).kill();

        var seen = Replacement.await(running(), from, fault, lab().others(from).getFirst(), PATIENCE);
        running()
                .judges()
                .tell("fence-%s first_write_s=%.1f no_writer_ms=%d"
                        .formatted(
                                trouble.name(),
                                Verdict.seconds(seen.firstWrite()),
                                seen.handover().gapMillis()));
        running().judges().verify();
        trouble.end().on(primary);
    }

    private void killAgent(DatabaseMember primary) {
        lab().city(primary.city().name()).pids(Estate.NAMESPACE, primary.pod()).stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .filter(process -> process.info().command().orElse("").endsWith("java"))
                .findFirst()
                .orElseThrow()
                .destroyForcibly();
    }

    private void freeze(DatabaseMember primary, String program) {
        lab().stopProgram(primary.city().name(), Estate.NAMESPACE, primary.pod(), program);
    }

    private void thaw(DatabaseMember primary) {
        lab().continuePod(primary.city().name(), Estate.NAMESPACE, primary.pod());
    }

    /** The pause is long enough for Patroni to read it, and for Siaga to record a broken fence if it saw one. */
    private Step setting(String name, boolean value) {
        return primary -> {
            configure(primary.city(), "{\"%s\": %s}".formatted(name, value));
            RunningEstate.last(Duration.ofSeconds(5));
        };
    }

    private void starve(DatabaseMember primary) {
        pod(primary).subresource("resize").patch(PatchContext.of(PatchType.STRATEGIC_MERGE), """
                {"spec": {"containers": [{"name": "patroni", "resources": {"limits": {"cpu": "500m"}}}]}}""");
        running()
                .until(
                        "the limit of the CPU to be in force",
                        PATIENCE,
                        () -> !pod(primary)
                                .get()
                                .getStatus()
                                .getContainerStatuses()
                                .getFirst()
                                .getResources()
                                .getLimits()
                                .isEmpty());
        for (int backend = 0; backend < BUSY_BACKENDS; backend++) {
            Thread.startVirtualThread(() -> keepBusy(primary));
        }
        running()
                .until(
                        "the backends to be busy",
                        PATIENCE,
                        () -> Integer.parseInt(
                                        Superuser.ask(
                                                primary,
                                                "SELECT count(*) FROM pg_stat_activity WHERE state = 'active' AND query LIKE 'DO %'"))
                                >= BUSY_BACKENDS / 2);
    }

    private static void keepBusy(DatabaseMember primary) {
        try {
            Superuser.run(primary, "postgres", "DO $$BEGIN LOOP END LOOP; END$$");
        } catch (SQLException _) {
            // The backend goes on until the fence ends it.
        }
    }

    private PodResource pod(DatabaseMember member) {
        return client(member.city()).pods().inNamespace(Estate.NAMESPACE).withName(member.pod());
    }

    private void addAgents() throws IOException {
        if (patched) {
            return;
        }
        for (City city : List.of(others().getFirst(), old())) {
            String patch = InitPolicy.init(lab(), List.of("--cluster-patch", city.name()));
            String name = "orders-db-" + city;
            assertTrue(patch.contains("patch statefulset %s --patch-file".formatted(name)), patch);
            Path file = Files.writeString(lab().runFolder().resolve("agent.yaml"), patch);
            kubectl(city, "patch", "statefulset", name, "--patch-file", file.toString());
            kubectl(city, "rollout", "status", "statefulset", name, "--timeout=4m");
            running().settle();
        }
        new FenceWatch(running()).awaitGuarded(running().settle(), LEASE);
        patched = true;
    }

    private void kubectl(City city, String... words) {
        var answer = lab().kubectl(city.name())
                .run(Stream.concat(Stream.of("-n", Estate.NAMESPACE), Stream.of(words))
                        .toArray(String[]::new));
        assertTrue(answer.succeeded(), answer.output());
    }
}
