package dev.siaga.page;

import dev.siaga.rules.page.Board;
import dev.siaga.rules.page.CityLine;
import dev.siaga.rules.page.CityMemory;
import dev.siaga.rules.page.CitySight;
import dev.siaga.rules.page.CitySight.Role;
import dev.siaga.rules.page.CourseLeg.Marks;
import dev.siaga.rules.page.DayCost;
import dev.siaga.rules.page.EstateLine;
import dev.siaga.rules.page.MoveLine;
import dev.siaga.rules.page.OtherIncidents;
import dev.siaga.rules.page.ServiceLine;
import dev.siaga.rules.words.Availability;
import dev.siaga.rules.words.ReportedLoss;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** What the page shows ten minutes after a power cut in Jakarta, whose members are back but for one. */
final class GivenBoard {
    static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final Instant CUT = NOON.minusSeconds(600);

    static final Availability SOUND = new Availability(
            Availability.Writes.ACCEPTED,
            Optional.of("bandung"),
            Availability.Failover.POSSIBLE,
            Optional.empty(),
            List.of());
    static final OtherIncidents NO_OTHERS = new OtherIncidents(List.of(), List.of());

    private GivenBoard() {}

    /** Bandung is primary, and all is Normal but for this. */
    static Board normal(Availability availability, OtherIncidents elsewhere) {
        EstateLine e = of(List.of("jakarta")).estates().getFirst();
        return new Board(
                NOON,
                "bandung",
                true,
                List.of(new EstateLine(
                        e.namespace(),
                        e.name(),
                        0,
                        List.of(),
                        e.primary(),
                        e.quorumSilentSince(),
                        e.unusable(),
                        e.doing(),
                        e.cities(),
                        e.budgets(),
                        e.incidents(),
                        e.moves(),
                        e.witness(),
                        availability,
                        elsewhere)));
    }

    /** The incident of a failover, which Surabaya works on. */
    static OtherIncidents failoverInSurabaya() {
        return new OtherIncidents(
                List.of(new OtherIncidents.Line(
                        "surabaya",
                        "failover-1",
                        "Declared",
                        Optional.of("SEV1"),
                        Optional.of("The primary of orders moved from jakarta to surabaya"),
                        Optional.of(CUT))),
                List.of());
    }

    /** Bandung is primary, the first of the others streams, the second doesn't, and the rest do. */
    static Board of(List<String> others) {
        List<CityLine> cities = new ArrayList<>(List.of(city("bandung", Role.PRIMARY, Optional.empty(), 2)));
        for (String name : others) {
            cities.add(city(name, Role.STANDBY, Optional.of(cities.size() != 2), cities.size() == 2 ? 1 : 2));
        }
        return new Board(NOON, "bandung", true, List.of(estate(cities)));
    }

    private static EstateLine estate(List<CityLine> cities) {
        return new EstateLine(
                "orders",
                "orders",
                3,
                List.of("surabaya has 1 of 2 members running"),
                Optional.of(new EstateLine.Primary("bandung", 5, Optional.of(NOON.plusSeconds(9)), true)),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new EstateLine.Decision("Serving", "primary under epoch 5")),
                cities,
                List.of(),
                List.of(),
                List.of(new MoveLine(
                        5,
                        Optional.of("jakarta"),
                        "bandung",
                        "HolderLost",
                        CUT,
                        Optional.of(CUT.plusMillis(20_100)),
                        OptionalDouble.of(20.1),
                        new ReportedLoss(ReportedLoss.Kind.EXACT, 4096, 4096, 0),
                        OptionalLong.of(4096),
                        new Marks(Optional.of(CUT.plusMillis(8500)), Optional.of(CUT.plusMillis(19_000))))),
                Optional.empty(),
                SOUND,
                NO_OTHERS);
    }

    static final List<DayCost> COSTS = List.of(
            new DayCost(DayCost.Of.ALL, Optional.empty(), 1500, "USD"),
            new DayCost(DayCost.Of.DATABASE, Optional.empty(), 700, "USD"),
            new DayCost(DayCost.Of.SERVICE, Optional.of("api"), 300, "USD"));

    private static CityLine city(String name, Role role, Optional<Boolean> streaming, int healthy) {
        OptionalDouble lag = role == Role.PRIMARY ? OptionalDouble.empty() : OptionalDouble.of(1);
        CitySight sight = new CitySight(
                role,
                2,
                healthy,
                role == Role.PRIMARY,
                healthy == 2,
                false,
                streaming,
                new CitySight.Load(
                        OptionalDouble.of(1200),
                        OptionalDouble.of(4500),
                        OptionalDouble.of(0.02),
                        OptionalDouble.of(0.11),
                        OptionalDouble.of(0.3),
                        false,
                        false),
                lag.isPresent() ? OptionalDouble.of(4096) : lag,
                lag,
                List.of(new ServiceLine("api", ServiceLine.Serving.MAIN, Optional.of("Main"), true)),
                List.of(),
                COSTS);
        return new CityMemory().line(name, role == Role.PRIMARY, false, Optional.of(sight), NOON);
    }
}
