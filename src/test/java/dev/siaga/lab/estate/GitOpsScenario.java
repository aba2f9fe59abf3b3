package dev.siaga.lab.estate;

import static dev.siaga.lab.City.BANDUNG;
import static dev.siaga.lab.City.JAKARTA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.Flux;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Progress;
import dev.siaga.lab.Tools;
import dev.siaga.lab.maker.Maker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Flux installs an estate of two cities and a witness from Git, and goes on reconciling it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@ExtendWith(FaultScenario.ToldAtOnce.class)
@Tag("lab")
abstract class GitOpsScenario {
    static final Duration PATIENCE = FaultScenario.PATIENCE;

    private final Progress progress = Progress.printing();
    private final List<AutoCloseable> started = new ArrayList<>();
    private EstateInGit git;
    private RunningEstate running;

    abstract Maker maker();

    /** The kind of the database's resource, as kubectl calls it. */
    abstract String databaseKind();

    @BeforeAll
    void up() throws IOException {
        Path run =
                Tools.repository().resolve(Path.of("target", "lab", getClass().getSimpleName()));
        var lab = Lab.start(
                run, LabImages.withSiaga(maker()), Layout.TWO.withOperators(1).withDefaultPolicy(), progress);
        started.add(lab);
        git = new EstateInGit(lab);
        started.add(git);
        var estate = git.install(maker(), progress);
        started.add(estate);
        running = RunningEstate.withClients(estate, run);
        started.add(running.judges());
    }

    @AfterAll
    void down() throws Exception {
        for (AutoCloseable one : started.reversed()) {
            one.close();
        }
    }

    EstateInGit git() {
        return git;
    }

    RunningEstate running() {
        return running;
    }

    void say(String line) {
        progress.say(line);
    }

    /**
     * Jakarta is cut off from the other places, but not from Flux. Until the next commit, whatever Flux writes undoes a change of somebody
     * else. That commit then makes Flux write every object, which must change no spec.
     */
    void failOverAndReconcile(String name) {
        assertEquals(JAKARTA, running.settle());
        new FenceWatch(running).awaitSound(JAKARTA);
        git.kustomizations().forEach(git.flux()::awaitReady);
        int line = git.flux().log().size();

        say("Jakarta is cut off");
        Instant fault = Instant.now();
        running.lab().cutOff(JAKARTA.name());
        var failover = Replacement.await(running, JAKARTA, fault, BANDUNG, PATIENCE);
        say("Bandung is primary, and Jakarta returns");
        running.undoFaults();
        running.awaitWhole(BANDUNG, PATIENCE.multipliedBy(2)); // it may have to be cloned
        assertEquals(BANDUNG, running.settle());
        reconcileAll();
        var reverted = new ArrayList<>(git.written(line));

        say("a commit changes every object");
        Map<String, String> before = specs();
        git.label("second");
        git.flux().push("Label every object");
        reconcileAll();
        specs().forEach((city, now) -> Optional.of(before.get(city))
                .filter(was -> !was.equals(now))
                .ifPresent(was -> reverted.add("in %s, from %s to %s".formatted(city, was, now))));
        List<String> failures = git.failures(line);

        running.judges()
                .tell("%s first_write_s=%.1f kustomizations=%d failed_reconciliations=%d reverted=%d"
                        .formatted(
                                name,
                                failover.firstWrite().toMillis() / 1000.0,
                                git.kustomizations().size(),
                                failures.size(),
                                reverted.size()));
        assertEquals(List.of(), reverted);
        assertEquals(List.of(), failures);
        assertEquals(List.of("second"), releases().stream().distinct().toList(), "the commit must have arrived");
        running.verifyHealed(PATIENCE);
        assertEquals(1, running.judges().probe().handovers().size(), "moves of the primary");
    }

    private void reconcileAll() {
        git.kustomizations().parallelStream().forEach(name -> {
            Flux.Outcome outcome = git.flux().reconcile(name);
            assertTrue(outcome.ready(), name + ": " + outcome.message());
        });
    }

    private Map<String, String> specs() {
        var specs = new TreeMap<String, String>();
        running.lab()
                .everyCity()
                .forEach(city -> specs.put(city.name(), ofEach(city, "{.spec} {.metadata.finalizers}")));
        return specs;
    }

    private List<String> releases() {
        return running.lab().everyCity().stream()
                .flatMap(city -> ofEach(city, "{.metadata.labels.lab\\.siaga\\.dev/release}")
                        .lines())
                .toList();
    }

    private String ofEach(City city, String jsonPath) {
        var answer = running.lab()
                .kubectl(city.name())
                .run(
                        "get",
                        "failoverpolicies,cityclusters," + databaseKind(),
                        "--namespace=" + Estate.NAMESPACE,
                        "--output=jsonpath={range .items[*]}%s{\"\\n\"}{end}".formatted(jsonPath));
        assertTrue(answer.succeeded(), answer.output());
        return answer.output();
    }
}
