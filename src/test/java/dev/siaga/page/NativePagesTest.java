package dev.siaga.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.ClientsOnly;
import dev.siaga.page.Pages.Asked;
import dev.siaga.page.Pages.Guest;
import dev.siaga.page.Pages.Outcome;
import dev.siaga.rules.page.Board;
import dev.siaga.rules.page.BudgetLine;
import dev.siaga.rules.page.CityLine;
import dev.siaga.rules.page.CitySight;
import dev.siaga.rules.page.CourseLeg;
import dev.siaga.rules.page.EstateLine;
import dev.siaga.rules.page.Figure;
import dev.siaga.rules.page.IncidentLine;
import dev.siaga.rules.page.MoveLine;
import dev.siaga.rules.page.OtherIncidents;
import dev.siaga.rules.page.ServiceLine;
import dev.siaga.rules.words.Availability;
import dev.siaga.rules.words.ReportedLoss;
import io.quarkus.qute.TemplateInstance;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every page with everything on it, while {@link OnlyByReflection} watches: what is rendered here is rendered by a native executable too. */
@QuarkusTest
@TestProfile(ClientsOnly.class)
class NativePagesTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final Instant LONG_AGO = NOON.minusSeconds(4000);
    private static final Guest GUEST = new Guest("dewi", Locale.forLanguageTag("id"), "key", "1");

    @Test
    void the_status_of_a_full_board() {
        rendered(Pages.status(
                new Board(NOON, "jakarta", false, List.of(estate(), bare())), GUEST, NOON, Pages.Shown.ALLOWED));
    }

    @ParameterizedTest
    @EnumSource(Pages.Shown.class)
    void the_view_of_an_empty_board(Pages.Shown shown) {
        rendered(Pages.view(new Board(NOON, "jakarta", true, List.of()), GUEST, NOON, shown));
    }

    @ParameterizedTest
    @EnumSource(Asked.class)
    void the_login(Asked asked) {
        rendered(Pages.login(new Guest("", Locale.ENGLISH, "", "1"), asked));
    }

    @ParameterizedTest
    @EnumSource(Outcome.class)
    void the_button(Outcome outcome) {
        rendered(Pages.panic(GUEST, List.of("orders", "billing"), PanicForm.blank("orders"), outcome));
        rendered(Pages.panic(GUEST, List.of(), PanicForm.blank(""), outcome));
        rendered(Pages.declared(GUEST, "inc-1"));
    }

    @ParameterizedTest
    @EnumSource(
            value = Outcome.class,
            names = {"ASKED", "ASKED_IN_PART"})
    void the_form_says_when_namespaces_may_be_missing(Outcome outcome) {
        String html = Pages.panic(GUEST, List.of("orders"), PanicForm.blank(""), outcome)
                .setLocale(Locale.ENGLISH)
                .render();

        assertTrue(html.contains("<option value=\"orders\""), html);
        assertEquals(outcome == Outcome.ASKED_IN_PART, html.contains("Some may be missing"), html);
    }

    private static void rendered(TemplateInstance page) {
        String html = page.setLocale(GUEST.language()).render();
        assertFalse(html.contains("NOT_FOUND"), html);
    }

    private static EstateLine estate() {
        return new EstateLine(
                "orders",
                "orders",
                2,
                List.of("a service is on its backup"),
                Optional.of(new EstateLine.Primary("jakarta", 3, Optional.of(NOON.plusSeconds(9)), true)),
                Optional.of(LONG_AGO),
                Optional.of("unusable"),
                Optional.of(new EstateLine.Decision("AwaitingFence", "waiting")),
                List.of(city(true, LONG_AGO), city(true, NOON), city(false, LONG_AGO)),
                List.of(budget(Optional.of("SEV1")), budget(Optional.empty())),
                List.of(
                        incident(false, Duration.ofMinutes(5)),
                        incident(true, Duration.ofDays(5)),
                        incident(false, Duration.ofDays(5))),
                Stream.of(ReportedLoss.Kind.values()).map(NativePagesTest::move).toList(),
                Optional.empty(),
                new Availability(
                        Availability.Writes.NO_PRIMARY,
                        Optional.empty(),
                        Availability.Failover.IMPOSSIBLE,
                        Optional.of("Paused"),
                        List.of("jakarta")),
                new OtherIncidents(GivenBoard.failoverInSurabaya().lines(), List.of("medan")));
    }

    private static MoveLine move(ReportedLoss.Kind kind) {
        return new MoveLine(
                3,
                Optional.of("bandung"),
                "jakarta",
                "HolderLost",
                NOON,
                Optional.of(NOON.plusSeconds(17)),
                OptionalDouble.of(17),
                new ReportedLoss(kind, 0, 4096, 10),
                OptionalLong.of(4096),
                new CourseLeg.Marks(Optional.of(NOON.plusSeconds(8)), Optional.of(NOON.plusSeconds(16))));
    }

    private static EstateLine bare() {
        return new EstateLine(
                "bare",
                "bare",
                0,
                List.of(),
                Optional.of(new EstateLine.Primary("jakarta", 3, Optional.of(LONG_AGO), false)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                GivenBoard.SOUND,
                GivenBoard.NO_OTHERS);
    }

    private static CityLine city(boolean live, Instant measured) {
        Figure figure = new Figure(OptionalDouble.of(12), Optional.of(measured), Duration.ofMinutes(1));
        OptionalDouble some = OptionalDouble.of(100);
        CitySight sight = new CitySight(
                CitySight.Role.STANDBY,
                3,
                2,
                false,
                true,
                true,
                Optional.of(live),
                new CitySight.Load(some, some, some, some, some, true, true),
                some,
                some,
                List.of(new ServiceLine("api", ServiceLine.Serving.BACKUP, Optional.of("bandung"), true)),
                List.of("weak"),
                GivenBoard.COSTS);
        return new CityLine(
                "jakarta",
                live,
                live,
                false,
                Optional.of(measured),
                sight,
                new CityLine.Figures(figure, figure, figure, figure, figure, figure),
                List.of(1.0, 2.0, 3.0));
    }

    private static BudgetLine budget(Optional<String> severity) {
        OptionalDouble some = OptionalDouble.of(0.5);
        return new BudgetLine(
                "orders-api",
                "api",
                true,
                some,
                some,
                some,
                severity,
                Optional.of("Fast"),
                true,
                false,
                Optional.of("3d"),
                Optional.of(LONG_AGO),
                Duration.ofMinutes(1));
    }

    private static IncidentLine incident(boolean answered, Duration within) {
        return new IncidentLine("inc-1", "orders fail", "SEV2", "Declared", "dewi", LONG_AGO, within, within, answered);
    }
}
