package dev.siaga.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.cli.doctor.Finding.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WayChecksTest extends ExaminedCity {
    @Test
    void a_standby_city_of_an_operator_must_answer_too() {
        commits = new Facts.Commits(commits.ways(), List.of(), List.of("surabaya"), commits.cost());

        assertEquals(List.of(WayChecks.CHECK), advised());
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1/32, true, FAULT",
        "10.0.0.0/8, false, GOOD",
        ", true, GOOD",
        ", false, ADVICE",
        "0.0.0.0/0, false, ADVICE"
    })
    void the_own_address_admits_the_cities_and_not_the_internet(String source, boolean internal, Verdict verdict) {
        loadBalancer = Optional.of(
                new Facts.LoadBalancer("stream", Stream.ofNullable(source).toList(), internal, Optional.empty(), true));

        assertEquals(
                List.of(verdict),
                examine().stream()
                        .filter(finding -> finding.check().equals(WayChecks.BALANCER))
                        .map(Finding::verdict)
                        .toList());
    }

    @Test
    void what_init_could_not_see_is_verified() {
        placeholders = List.of("bandung");
        loadBalancer = Optional.of(new Facts.LoadBalancer("stream", List.of(), true, Optional.of(3000), true));

        assertEquals(
                List.of(
                        "write the address at which the other cities reach that city's primary",
                        "set streaming.port of this CityCluster to 3000"),
                examine().stream()
                        .filter(finding -> finding.verdict() == Verdict.FAULT)
                        .map(Finding::remedy)
                        .toList());
    }

    @Test
    void a_load_balancer_for_readers_is_no_streaming_address() {
        loadBalancer = Optional.of(new Facts.LoadBalancer("stream", List.of(), true, Optional.empty(), false));

        assertEquals(List.of(WayChecks.BALANCER), advised());
    }
}
