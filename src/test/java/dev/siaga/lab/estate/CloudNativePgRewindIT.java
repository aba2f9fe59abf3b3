package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.client.Outcome;
import dev.siaga.lab.maker.Maker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A primary of CloudNativePG is partitioned while its own client writes, and returns. */
@Tag("slow")
class CloudNativePgRewindIT extends FaultScenario {
    @Override
    Layout layout() {
        return Layout.TWO.withOperators(1).withDefaultPolicy().withRoomForCopies();
    }

    @Override
    Maker maker() {
        return Maker.named("cloudnativepg");
    }

    /** First, because it needs volumes without an earlier copy. */
    @Test
    @Order(1)
    @Fault("cloudnativepg-rewind-without-copy")
    void where_only_the_volumes_can_be_kept_the_city_is_cloned_without_a_question() throws Exception {
        var data = dataOf(old());
        for (Path folder : data) {
            Files.createFile(folder.resolveSibling("siaga-kept-wal"));
        }

        var rejoin = partitionAndReturn("cloudnativepg-rewind-without-copy-failover");

        for (Path folder : data) {
            assertFalse(dataOf(old()).contains(folder));
            assertTrue(
                    Files.exists(folder.resolve("PG_VERSION")) && !Divergence.rewound(folder), "it is kept as it was");
        }
        running()
                .judges()
                .tell("cloudnativepg-rewind-without-copy rejoin=clone rejoin_s=%d".formatted(rejoin.toSeconds()));
    }

    @Test
    @Order(2)
    @Fault("cloudnativepg-rewind")
    void both_instances_are_rewound_and_the_lost_transactions_are_listed() throws Exception {
        var data = dataOf(old());

        var rejoin = partitionAndReturn("cloudnativepg-rewind-failover");
        var returned = Instant.now().minus(rejoin);

        assertEquals(data, dataOf(old()), "the volumes");
        for (Path folder : data) {
            assertTrue(Divergence.rewound(folder), folder::toString);
        }
        var listed = ListedLoss.of(lab(), old());
        int lost = lost().size();
        running()
                .judges()
                .tell("cloudnativepg-rewind rejoin=rewind rejoin_s=%d lost_rows=%d listed=%d"
                        .formatted(rejoin.toSeconds(), lost, listed.orders()));
        // Before the old primary stops, its commits wait for another city, and its client gives each of them up.
        long unanswered = lab().everyCity().stream()
                .flatMap(city -> running().judges().journal(city).attempts().stream())
                .filter(attempt -> attempt.outcome() == Outcome.UNKNOWN && attempt.sentBefore(returned))
                .count();
        assertTrue(lost > 0 && listed.agrees(lost, unanswered), "unanswered: " + unanswered);
    }

    /** The old primary has the WAL of commits that nobody has confirmed, and the new one waits for that city alone. */
    @Test
    @Order(3)
    @Fault("cloudnativepg-rewind-synchronous")
    void commits_wait_for_no_city_until_the_old_primary_is_rewound() throws Exception {
        patchPolicy("{\"onReplicasLost\": \"Wait\"}");
        running().commitsWait(true);
        var data = dataOf(old());
        var next = others().getFirst();

        lab().cutOff(old().name());
        running()
                .until(
                        next + " to run the primary",
                        PATIENCE,
                        () -> status(next)
                                .filter(status -> "Primary".equals(status.phase()))
                                .isPresent());
        lab().healAll();
        running()
                .until(
                        "commits to wait for no standby",
                        PATIENCE,
                        () -> Superuser.ask(running().estate().awaitPrimary(), "SHOW synchronous_standby_names")
                                .contains("siaga-no-standby"));
        running().awaitWrites(List.of(next), PATIENCE.multipliedBy(2));
        assertEquals(next, running().settle());

        assertEquals(data, dataOf(old()), "the volumes");
        assertEquals(List.of(), lost());
        running().judges().tell("cloudnativepg-rewind-synchronous rejoin=rewind lost_rows=0");
        running().commitsWait(false);
    }

    /** Answers how long the old primary's city needed to stream again. */
    private Duration partitionAndReturn(String name) {
        faultBegins();
        lab().cutOff(old().name());
        var primary = takenOver(name);
        var healed = Instant.now();
        lab().healAll();
        running()
                .until(
                        old() + " to stream",
                        PATIENCE.multipliedBy(2),
                        () -> running().settled().isPresent());
        assertEquals(primary, running().settle());
        return Duration.between(healed, Instant.now());
    }

    private List<Path> dataOf(City city) {
        return running().estate().members(city).stream()
                .map(member -> Divergence.dataFolder(running(), member))
                .sorted()
                .toList();
    }
}
