package dev.siaga.incident.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.EstateSummary;
import dev.siaga.api.v1alpha1.EstateSummary.IncidentElsewhere;
import dev.siaga.quorum.MirrorDocuments.Head;
import dev.siaga.quorum.MirrorDocuments.Headline;
import dev.siaga.rules.failover.Given;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IncidentsElsewhereTest {
    @Test
    void only_what_another_city_still_works_on_is_listed_and_the_worst_comes_first() {
        var found = IncidentsElsewhere.of(
                Stream.of(
                        head("bandung", "slow", "Acknowledged", "SEV3"),
                        head("surabaya", "down", "Declared", "SEV1"),
                        head("surabaya", "unrated", "Declared", null),
                        head("jakarta", "own", "Declared", "SEV1"),
                        head("bandung", "resolved", "PostmortemPending", "SEV1"),
                        head("bandung", "deleted", "Declared", "SEV1").buried("")),
                "jakarta",
                true);

        assertEquals(
                List.of("unrated", "down", "slow"),
                found.listed().stream().map(IncidentElsewhere::name).toList());
        assertEquals(List.of(), found.unknownIn(Given.in(Given.JAKARTA).snapshot()));
    }

    @Test
    void the_incidents_of_a_silent_city_are_unknown_and_so_are_all_without_the_quorum() {
        assertEquals(
                List.of("surabaya"),
                IncidentsElsewhere.of(Stream.of(), "jakarta", true)
                        .unknownIn(
                                Given.in(Given.JAKARTA).without(Given.SURABAYA).snapshot()));
        assertEquals(
                List.of("bandung", "surabaya"),
                IncidentsElsewhere.of(Stream.of(), "jakarta", false)
                        .unknownIn(Given.in(Given.JAKARTA).snapshot()));
    }

    @Test
    void a_list_that_is_full_says_whose_incidents_it_lacks() {
        var found = IncidentsElsewhere.of(
                IntStream.rangeClosed(0, EstateSummary.MOST_INCIDENTS)
                        .mapToObj(i -> head("bandung", "slow-" + i, "Declared", "SEV3")),
                "jakarta",
                true);

        assertEquals(EstateSummary.MOST_INCIDENTS, found.listed().size());
        assertEquals(List.of("bandung"), found.unknownIn(Given.in(Given.JAKARTA).snapshot()));
    }

    private static Head head(String city, String name, String phase, String severity) {
        Headline headline = severity == null ? null : new Headline(severity, "Orders fail", "2026-11-20T12:00:00Z");
        return new Head(city, city, name, name, null, phase, "", false, "", headline);
    }
}
