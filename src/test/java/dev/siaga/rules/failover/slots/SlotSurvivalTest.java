package dev.siaga.rules.failover.slots;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SlotCopies;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlotSurvivalTest {
    private static final City BANDUNG = new City("bandung");
    private static final LogicalSlots RECORDED = new LogicalSlots(
            1,
            "jakarta-0",
            4,
            Map.of("bandung-0", "siaga_bandung"),
            List.of(new LogicalSlots.Slot("debezium", "orders", Optional.empty(), List.of(BANDUNG), false)),
            List.of());

    @ParameterizedTest
    @CsvSource({
        "bandung-0, 4, true",
        "jakarta-0, 4, true",
        "bandung-1, 4, false",
        "bandung-0, 5, false",
        "jakarta-0, 0, false"
    })
    void consumers_continue_only_on_an_awaited_member_that_forks_from_the_recorded_timeline(
            String member, long parent, boolean safe) {
        assertEquals(safe, RECORDED.continueOn(member, parent));
    }

    @Test
    void a_city_needs_a_copy_on_the_member_that_is_awaited() {
        assertEquals(
                List.of(BANDUNG),
                SlotSurvival.cities(
                        "debezium",
                        Set.of("bandung-0", "medan-0", "surabaya-0"),
                        Map.of(
                                BANDUNG,
                                new SlotCopies("bandung-0", Set.of("debezium")),
                                new City("medan"),
                                new SlotCopies("medan-0", Set.of("other")),
                                new City("surabaya"),
                                new SlotCopies("surabaya-1", Set.of("debezium")))));
    }

    @ParameterizedTest
    @CsvSource({"160012, false", "170009, false", "170010, true", "180003, false", "180004, true", "190000, true"})
    void no_version_copies_whose_promotion_could_hang(long version, boolean copies) {
        SlotReport standby = report(version, false, true);

        assertEquals(
                copies,
                SlotSurvival.obstacle(standby.logical().getFirst(), standby, Optional.empty())
                        .isEmpty());
        assertEquals(
                copies ? SlotSettings.Mode.COPY : SlotSettings.Mode.NONE,
                SlotSettings.ofStandby(standby, false, RECORDED).mode());
    }

    @ParameterizedTest
    @CsvSource({"true, RELEASE", "false, NONE"})
    void a_cascading_standby_sends_no_feedback_until_its_copy_is_invalid(boolean valid, SlotSettings.Mode mode) {
        assertEquals(
                mode,
                SlotSettings.ofStandby(report(180_006, true, valid), true, RECORDED)
                        .mode());
    }

    @ParameterizedTest
    @CsvSource({"true, true, false, 0", "true, false, false, 1", "false, true, false, 1", "false, true, true, 0"})
    void a_slot_that_another_city_has_made_again_is_lost_too(
            boolean synced, boolean valid, boolean sameCity, int lost) {
        assertEquals(
                lost,
                SlotSurvival.lostWith(report(180_006, synced, valid), sameCity, RECORDED, 2, Instant.EPOCH)
                        .size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SERVE,a';select 1", "SERVE,", "serve", "SERVE,A"})
    void settings_admit_only_the_names_of_slots(String text) {
        assertThrows(IllegalArgumentException.class, () -> SlotSettings.parse(text));
    }

    @Test
    void no_slot_is_copied_while_members_of_two_cities_have_one_name() {
        SlotReport primary = report(180_006, false, true);

        assertEquals(Optional.empty(), SlotSurvival.sharedName(List.of("jakarta-0", "jakarta-1", "bandung-0")));
        assertEquals(
                Optional.of("members of two cities are named db-0: give each city's members other names"),
                SlotSurvival.obstacle(
                        primary.logical().getFirst(),
                        primary,
                        SlotSurvival.sharedName(List.of("db-0", "db-1", "db-0"))));
    }

    private static SlotReport report(long version, boolean synced, boolean valid) {
        return new SlotReport(
                version,
                false,
                4,
                Lsn.ZERO,
                SlotSettings.of(SlotSettings.Mode.NONE),
                List.of(new SlotReport.Logical("debezium", "orders", true, synced, valid, Lsn.ZERO)),
                List.of());
    }
}
