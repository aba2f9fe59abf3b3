package dev.siaga.cli;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.cli.doctor.Facts;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The primary is in Jakarta: only its address answers, and the others have measured their ways to it. */
class WayFactsTest {
    private final List<CityCluster> cities = List.of(
            city(JAKARTA, "{city: bandung}, {city: surabaya}"),
            city(BANDUNG, "{city: jakarta, roundTrip: 12ms}, {city: surabaya}"),
            city(SURABAYA, "{city: bandung}, {city: jakarta, roundTrip: 40ms}"));

    @Test
    void the_primarys_city_knows_its_ways_from_those_who_ask_it() {
        assertEquals(
                new Facts.Commits(
                        new java.util.TreeMap<>(Map.of("bandung", "12ms", "surabaya", "40ms")),
                        List.of(),
                        List.of("bandung", "surabaya"),
                        Optional.of("12ms")),
                seenFrom(JAKARTA, cities));
    }

    @Test
    void a_standby_city_knows_how_long_it_would_take_at_most() {
        assertEquals(Optional.of("at most 40ms"), seenFrom(SURABAYA, cities).cost());
    }

    @Test
    void one_that_the_primary_never_answered_is_told_so() {
        var deaf = List.of(city(SURABAYA, "{city: bandung}, {city: jakarta}"));

        assertEquals(List.of("jakarta"), seenFrom(SURABAYA, deaf).silent());
    }

    @Test
    void an_answer_in_the_other_direction_does_not_count() {
        var oneWay = List.of(
                city(JAKARTA, "{city: surabaya, roundTrip: 40ms}"),
                city(SURABAYA, "{city: bandung, roundTrip: 9ms}, {city: jakarta}"));

        assertEquals(List.of("jakarta"), seenFrom(SURABAYA, oneWay).silent());
        assertEquals(List.of(), seenFrom(SURABAYA, oneWay).silentStandbys());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        10.1.2.3    | {}                                                                | true
        203.0.113.7 | {}                                                                | false
        203.0.113.7 | {networking.gke.io/load-balancer-type: Internal}                  | true
        203.0.113.7 | {service.beta.kubernetes.io/azure-load-balancer-internal: "false"} | false
        """)
    void a_load_balancer_is_internal_by_its_address_or_an_annotation(
            String address, String annotations, boolean internal) {
        Service service = Serialization.unmarshal(
                "metadata: {name: stream, annotations: %s}\nspec: {ports: [{port: 8008}, {port: 3000, targetPort: 5432}]}\nstatus: {loadBalancer: {ingress: [{ip: %s}]}}"
                        .formatted(annotations, address),
                Service.class);

        assertEquals(
                Optional.of(new Facts.LoadBalancer("stream", List.of(), internal, Optional.empty(), true)),
                loadBalancer(service, address, 3000));
        assertEquals(
                Optional.of(3000),
                loadBalancer(service, address, 5432).orElseThrow().otherPort());
        assertEquals(Optional.empty(), loadBalancer(service, "10.9.9.9", 3000));
    }

    private static Optional<Facts.LoadBalancer> loadBalancer(Service service, String host, int port) {
        return WayFacts.loadBalancer(List.of(service), new Estate.Upstream(host, port), List.of(), "orders-db");
    }

    private static Facts.Commits seenFrom(City self, List<CityCluster> cities) {
        return WayFacts.of(cities, self, GivenEstate.at(OperatorClock.SYSTEM).estate(), Optional.of(JAKARTA));
    }

    private static CityCluster city(City name, String ways) {
        CityCluster city = GivenEstate.city(name);
        city.setStatus(Serialization.unmarshal("ways: [" + ways + "]", CityClusterStatus.class));
        return city;
    }
}
