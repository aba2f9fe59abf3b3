package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A quorum whose space is used up answers every read and every keep-alive, and takes no writes: nobody can prove primacy any more. */
@Tag("slow")
class QuorumFullIT extends FaultScenario {
    private static final long SPACE = 24L << 20;
    /** As much as one argument of a command may hold. */
    private static final String FILLER = "x".repeat(120_000);

    private static final Duration LONGER_THAN_A_TAKEOVER = Duration.ofSeconds(22);
    private static final int FILLERS_AT_ONCE = 20;
    private static final Pattern REVISION = Pattern.compile("\"revision\":(\\d+)");

    @BeforeAll
    void limit() {
        giveSpace(City.ALL);
        lab().quorum().limit(SPACE);
    }

    @AfterAll
    void endLimit() {
        giveSpace(City.ALL);
        lab().quorum().endLimit();
    }

    @Test
    @Order(1)
    @Fault("quorum-full")
    void a_full_quorum_is_told_at_once_and_writes_return_by_themselves_when_it_has_space_again() {
        useUpSpace();
        running()
                .until(
                        "nobody to write",
                        PATIENCE,
                        () -> running().estate().primary().isEmpty());
        awaitEpochStaysFor(Duration.ofSeconds(10));

        var given = Instant.now();
        giveSpace(City.ALL);
        running()
                .until(
                        "writes to return",
                        PATIENCE,
                        () -> City.ALL.stream()
                                .anyMatch(
                                        city -> running().judges().journal(city).acceptedSince(given)));
        var returned = Duration.between(given, Instant.now());
        tell("quorum-full writes_returned_s=%.1f".formatted(returned.toMillis() / 1000.0));
    }

    @Test
    @Order(2)
    @Fault("cut-off-while-full")
    void a_city_that_is_lost_while_the_quorum_is_full_is_replaced_only_once_that_has_space_again() {
        useUpSpace();
        lab().cutOff(old().name());
        awaitEpochStaysFor(LONGER_THAN_A_TAKEOVER);

        faultBegins();
        giveSpace(others());
        takenOver("cut-off-while-full");

        lab().healAll();
        running().until("the member to be back", PATIENCE, () -> answers(old()));
        // It was away while the others were defragmented, and raises the alarm again.
        giveSpace(City.ALL);
    }

    /** One key again and again, of which nobody forgets the old revisions. Every city says at once what is wrong and what to do. */
    private void useUpSpace() {
        running()
                .until(
                        "the space to be used up",
                        PATIENCE,
                        () -> IntStream.range(0, FILLERS_AT_ONCE).anyMatch(_ -> isRefused()));
        City.ALL.forEach(city -> running()
                .until(
                        city + " to say why",
                        PATIENCE,
                        () -> running()
                                .policies()
                                .condition(city, "QuorumReachable")
                                .filter(said -> said.getReason().equals("QuorumFull")
                                        && said.getMessage().contains("defragment"))
                                .isPresent()));
    }

    private boolean isRefused() {
        try {
            lab().quorum().etcdctl(old().name(), "put", "/filler", FILLER);
            return false;
        } catch (IllegalStateException refused) {
            return refused.getMessage().contains("database space exceeded");
        }
    }

    /** A member under the alarm isn't healthy, and answers all the same. */
    private boolean answers(City member) {
        try {
            lab().quorum().etcdctl(member.name(), "get", "/filler", "--keys-only");
            return true;
        } catch (IllegalStateException silent) {
            return false;
        }
    }

    /** What docs/quorum.md says, member by member. */
    private void giveSpace(List<City> members) {
        var one = members.getFirst().name();
        var revision = REVISION.matcher(lab().quorum().etcdctl(one, "endpoint", "status", "--write-out=json"));
        assertTrue(revision.find());
        compact(one, revision.group(1));
        members.forEach(member -> lab().quorum().etcdctl(member.name(), "defrag"));
        lab().quorum().etcdctl(one, "alarm", "disarm");
        assertEquals("", lab().quorum().etcdctl(one, "alarm", "list"));
    }

    /** etcd calls it an error if nothing was written since the last compaction. */
    private void compact(String member, String revision) {
        try {
            lab().quorum().etcdctl(member, "compact", "--physical", revision);
        } catch (IllegalStateException refused) {
            if (!refused.getMessage().contains("has been compacted")) {
                throw refused;
            }
        }
    }
}
