package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.LogEnd;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.TimelineHistory;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The new primary began its timeline at 0/2000100. */
class WalEndTagsTest {
    private static final Lsn FORK = new Lsn(0x2000100);
    private static final Lsn END = new Lsn(0x2000508);
    private static final TimelineHistory.Branch BRANCH = new TimelineHistory.Branch(2, FORK, 2, false);
    private static final Divergence RANGE = new Divergence(1, FORK, FORK, new Lsn(0x3000000), Optional.empty());

    @Test
    void a_tag_at_the_fork_says_that_nothing_was_lost() {
        Divergence measured = WalEndTags.exact(RANGE, Optional.of("a"), Map.of("a", tag(1, FORK)));

        assertTrue(measured.exact());
        assertEquals(0, measured.atMost());
    }

    @Test
    void the_tag_of_another_member_than_the_old_primary_leaves_the_range() {
        assertEquals(
                RANGE, WalEndTags.exact(RANGE, Optional.of("a"), Map.of("a", Optional.empty(), "b", tag(1, FORK))));
    }

    @ParameterizedTest
    @CsvSource({"1:0/2000508, true", "2:0/2000508, false", "1:0/1000500, false", "1:0/30000A0, false", "none, false"})
    void the_end_of_a_fenced_primary_counts_only_on_that_timeline_and_within_the_range(String end, boolean counts) {
        Pod replica = new PodBuilder().withNewMetadata().endMetadata().build();
        Pod fenced = new PodBuilder()
                .withNewMetadata()
                .addToAnnotations("siaga.dev/log-end", end)
                .endMetadata()
                .build();

        assertEquals(
                counts ? new Divergence(1, FORK, END, END, Optional.empty()) : RANGE,
                WalEndTags.byFencedPrimary(RANGE, List.of(replica, fenced)));
    }

    @Test
    void without_a_running_member_the_furthest_tag_measures_the_loss() {
        assertEquals(
                Optional.of(0x408L),
                WalEndTags.byTags(BRANCH, List.of(tag(1, FORK), tag(1, END))).map(Divergence::atMost));
    }

    @Test
    void the_loss_stays_unknown_if_a_member_has_no_tag_of_that_timeline() {
        assertEquals(Optional.empty(), WalEndTags.byTags(BRANCH, List.of()));
        assertEquals(Optional.empty(), WalEndTags.byTags(BRANCH, List.of(tag(1, FORK), Optional.empty())));
        assertEquals(Optional.empty(), WalEndTags.byTags(BRANCH, List.of(tag(1, FORK), tag(2, END))));
    }

    @Test
    void a_tag_from_an_earlier_or_a_later_start_measures_nothing() {
        assertEquals(Optional.empty(), WalEndTags.byTags(BRANCH, List.of(tag(1, new Lsn(0x1000500)))));
        assertEquals(Optional.empty(), WalEndTags.byTags(BRANCH, List.of(tag(1, new Lsn(0x30000A0)))));
    }

    private static Optional<LogEnd> tag(long timeline, Lsn at) {
        return Optional.of(new LogEnd(timeline, at));
    }
}
