package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A new primary that dies right after the third city has turned onto its timeline, before that city's Patroni has
 * looked: it goes on to tell the one before, by which its log is a fork.
 */
@Tag("slow")
class StaleTimelineIT extends FaultScenario {
    private static final String ON_TIMELINE = " on timeline ";

    @Test
    @Fault("new-primary-died-at-once")
    void a_city_whose_patroni_tells_an_old_timeline_is_promoted_on_the_word_of_who_streams_from_it() throws Exception {
        var leaders = others().stream().map(running().estate()::standbyLeader).toList();
        var before = leaders.getFirst().status().timeline();
        awaitCheckpoint(leaders, before);
        patchPolicy("{\"patroni\": {\"loopWait\": \"6s\"}}");
        lookEvery(6); // time to stop one between two looks
        lab().cutOff(old().name());

        var turned = turned(leaders, before + 1);
        lab().stopProgram(turned.city().name(), Estate.NAMESPACE, turned.pod(), "patroni");
        faultBegins();
        var dying = RunningEstate.except(old(), turned.city()).getFirst();
        lab().killProcess(dying.name(), "nodes");
        running()
                .until(
                        "its stream to be lost",
                        PATIENCE,
                        () -> log(turned).lastIndexOf("could not receive data from WAL stream")
                                > log(turned).lastIndexOf(ON_TIMELINE + (before + 1)));
        lab().continuePod(turned.city().name(), Estate.NAMESPACE, turned.pod());
        RunningEstate.last(Duration.ofSeconds(5));
        assertEquals(before, turned.status().timeline(), "its Patroni goes on to tell the timeline before");

        assertEquals(turned.city(), takenOver("new-primary-died-at-once", turned.city()));

        lab().startProcess(dying.name(), "nodes");
        lab().healAll();
        running().settle();
        lookEvery(2);
        running().awaitSameRows(PATIENCE);
    }

    /** Without a stream Patroni tells the timeline of the last checkpoint: it is the present one where nothing has moved for some minutes. */
    private void awaitCheckpoint(List<DatabaseMember> leaders, long timeline) throws SQLException {
        Superuser.run(running().estate().awaitPrimary(), "orders", "CHECKPOINT");
        running().until("a checkpoint on timeline " + timeline, PATIENCE, () -> {
            for (var leader : leaders) {
                Superuser.run(leader, "orders", "CHECKPOINT");
                if (!Superuser.ask(leader, "SELECT timeline_id FROM pg_control_checkpoint()")
                        .equals(Long.toString(timeline))) {
                    return false;
                }
            }
            return true;
        });
    }

    /** Which of them is the first to follow another city onto a timeline. */
    private DatabaseMember turned(List<DatabaseMember> leaders, long timeline) throws IOException {
        var patience = Instant.now().plus(PATIENCE);
        while (Instant.now().isBefore(patience)) {
            for (var leader : leaders) {
                if (log(leader)
                        .lines()
                        .anyMatch(line -> line.contains("restarted WAL") && line.endsWith(ON_TIMELINE + timeline))) {
                    return leader;
                }
            }
        }
        throw new AssertionError("nobody has followed onto timeline " + timeline);
    }

    private String log(DatabaseMember member) throws IOException {
        return Files.readString(lab().logs().resolve("%s-%s-patroni.log".formatted(member.city(), member.pod())));
    }

    private void lookEvery(int seconds) throws Exception {
        for (City city : others()) {
            configure(city, "{\"loop_wait\": %d}".formatted(seconds));
        }
    }
}
