package dev.siaga.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.ClientsOnly;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.page.Board;
import dev.siaga.rules.page.CourseLeg;
import dev.siaga.rules.page.EstateLine;
import dev.siaga.rules.page.MoveLine;
import dev.siaga.rules.words.Availability;
import dev.siaga.rules.words.ReportedLoss;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What the templates make of a board: a value they can't say would be shown as NOT_FOUND. */
@QuarkusTest
@TestProfile(ClientsOnly.class)
class ViewTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    @Test
    void a_move_is_told_with_what_was_measured_of_it() {
        String html = rendered(new MoveLine(
                5,
                Optional.of("jakarta"),
                "bandung",
                "HolderLost",
                NOON,
                Optional.of(NOON.plusSeconds(17)),
                OptionalDouble.of(17.2),
                new ReportedLoss(ReportedLoss.Kind.EXACT, 4096, 4096, 0),
                OptionalLong.of(4096),
                new CourseLeg.Marks(Optional.of(NOON.plusSeconds(8)), Optional.of(NOON.plusSeconds(16)))));

        assertTrue(html.contains(">17.2 s<") && html.contains(">4.0 KiB<"), html);
        assertTrue(html.contains("jakarta → bandung"), html);
        assertTrue(html.contains("8.0 s: the old city still had the primary role"), html);
        assertTrue(html.contains("1.0 s: the new primary started"), html);
    }

    @Test
    void the_loss_of_a_synchronous_failover_is_unknown_until_it_is_measured() {
        String html = rendered(new MoveLine(
                5,
                Optional.of("jakarta"),
                "bandung",
                Reason.HOLDER_SEALED.word(),
                NOON,
                Optional.of(NOON.plusSeconds(4)),
                OptionalDouble.of(4.1),
                new ReportedLoss(ReportedLoss.Kind.NONE_EXPECTED, 0, 0, 0),
                OptionalLong.empty(),
                CourseLeg.Marks.NONE));

        assertTrue(html.contains(">unknown, none expected<"), html);
    }

    @Test
    void an_estate_that_was_not_looked_at_yet_is_neither_normal_nor_without_a_primary() {
        var unseen = new EstateLine(
                "orders",
                "orders",
                0,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of("the operator has just started"),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Availability.UNKNOWN,
                GivenBoard.NO_OTHERS);

        String html = rendered(new Board(NOON, "jakarta", true, List.of(unseen)));

        assertTrue(html.contains("Alert level: <strong class=\"now\">not known<"), html);
        assertTrue(html.contains("class=\"holder now\">not known<"), html);
    }

    @Test
    void one_that_is_under_way_says_so() {
        String html = rendered(new MoveLine(
                5,
                Optional.empty(),
                "bandung",
                "Adopted",
                NOON,
                Optional.empty(),
                OptionalDouble.empty(),
                new ReportedLoss(ReportedLoss.Kind.UNKNOWN, 0, 0, 0),
                OptionalLong.empty(),
                CourseLeg.Marks.NONE));

        assertTrue(html.contains("– → bandung"), html);
    }

    @Test
    void the_cities_are_drawn_with_what_streams_and_told_to_whoever_cannot_see_it() {
        String html = rendered(GivenBoard.of(List.of("jakarta", "surabaya")));
        String told = html.substring(html.indexOf("<desc"), html.indexOf("</desc>"));

        assertTrue(told.contains("bandung: Primary, fencing works. "), told);
        assertTrue(told.contains("jakarta: Standby, fencing works, streams from bandung. "), told);
        assertTrue(told.contains("surabaya: Standby, fencing broken, no stream. "), told);
        assertEquals(1, html.split("class=\"streams\"", -1).length - 1, html);
        assertEquals(1, html.split("class=\"broken\"", -1).length - 1, html);
        assertTrue(html.contains(">4.0 KiB</text>") && html.contains(">1.0 s</text>"), html);
    }

    @Test
    void a_days_costs_are_told_of_each_city_and_of_all() {
        String html = rendered(GivenBoard.of(List.of("jakarta")));

        assertTrue(html.contains("<small>A day costs 1,500 USD</small>; <small>database 700 USD</small>"), html);
        assertTrue(html.contains("<small>api 300 USD</small>"), html);
        assertTrue(html.contains("<p class=\"costs\">A day costs 3,000 USD</p>"), html);
    }

    @Test
    void a_loss_that_is_only_bounded_is_shown_as_a_range() {
        String html = rendered(new MoveLine(
                5,
                Optional.of("jakarta"),
                "bandung",
                "HolderLost",
                NOON,
                Optional.of(NOON),
                OptionalDouble.of(1),
                new ReportedLoss(ReportedLoss.Kind.RANGE, 0, 11_850_000, 0),
                OptionalLong.of(2048),
                CourseLeg.Marks.NONE));

        assertTrue(html.contains(">0 B to 11.3 MiB<") && html.contains("\"Given up\">2.0 KiB<"), html);
        assertTrue(html.contains(">The primary was lost<"), html);
    }

    @Test
    void a_switchover_is_neither_good_nor_normal() {
        String html = rendered(GivenBoard.normal(
                new Availability(
                        Availability.Writes.SWITCHING,
                        Optional.empty(),
                        Availability.Failover.POSSIBLE,
                        Optional.empty(),
                        List.of()),
                GivenBoard.NO_OTHERS));

        assertTrue(html.contains("orders: Attention. Primary: none."), html);
        assertTrue(html.contains("Nobody can write: a switchover is under way."), html);
        assertFalse(html.contains("Normal"), html);
    }

    @Test
    void a_name_never_becomes_markup() {
        String html = rendered(GivenBoard.of(List.of("<b>jakarta</b>", "\"><script>")));

        assertFalse(html.contains("<b>") || html.contains("<script"), html);
    }

    private static String rendered(MoveLine move) {
        EstateLine estate = new EstateLine(
                "orders",
                "orders",
                0,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(move),
                Optional.empty(),
                GivenBoard.SOUND,
                GivenBoard.NO_OTHERS);
        return rendered(new Board(NOON, "jakarta", true, List.of(estate)));
    }

    private static String rendered(Board board) {
        String html = Pages.view(board, new Pages.Guest("dewi", Locale.ENGLISH, "", "1"), NOON, Pages.Shown.ALLOWED)
                .setLocale(Locale.ENGLISH)
                .render();
        assertFalse(html.contains("NOT_FOUND"), html);
        return html;
    }
}
