package dev.siaga.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.app.WholeOperator;
import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.lab.HouseRule;
import dev.siaga.lab.Patience;
import dev.siaga.traffic.Slices.Entrance;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What became of a Service or its slices since Siaga wrote them. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class SliceRepairIT extends SliceScenario {
    private static final Duration NEXT_LOOK = Duration.ofSeconds(30);
    private static final List<String> CLOSED = List.of("IPv4");

    private Entrance entrance;
    private Slices slices;

    @BeforeEach
    void leads() {
        entrance = entrance("rw");
        slices = replica();
        slices.lead(entrance, List.of(FOUR));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_closed_slice_that_somebody_fills_is_closed_at_the_next_look(boolean restarted) {
        slices.takeOut(entrance, _ -> true);
        Slices closing = restarted ? replica() : slices;
        closing.takeOut(entrance, _ -> true);
        fill(entrance.name(), FOUR);

        closing.takeOut(entrance, _ -> true);
        assertEquals(List.of("IPv4", FOUR.host()), told(entrance.name()), "not every turn costs a request");

        clock.passes(NEXT_LOOK);
        closing.takeOut(entrance, _ -> true);
        assertEquals(CLOSED, told(entrance.name()));
    }

    @Test
    void while_nobody_writes_an_address_that_is_not_in_doubt_stays_whoever_wrote_it() {
        var byHand = new Address("10.30.254.10", 5432);
        fill(entrance.name(), byHand);

        clock.passes(NEXT_LOOK);
        slices.takeOut(entrance, _ -> false);

        assertEquals(List.of("IPv4", byHand.host()), told(entrance.name()));
    }

    @Test
    void an_old_primary_does_not_stay_in_the_slice_of_the_other_family() {
        String second = entrance.name() + ".ipv6";
        slices.lead(entrance, List.of(SIX));
        slices.lead(entrance, List.of(FOUR));

        fill(second, SIX);
        clock.passes(NEXT_LOOK);
        slices.lead(entrance, List.of(FOUR));
        assertEquals(List.of("IPv6"), told(second));

        fill(second, SIX);
        slices.takeOut(entrance, _ -> true);
        assertEquals(List.of("IPv6"), told(second));
    }

    @Test
    void a_deleted_service_comes_back_also_after_an_address_was_taken_out() {
        slices.lead(entrance, List.of(FOUR, SIX));
        slices.takeOut(entrance, SIX::equals);
        slices.lead(entrance, List.of(FOUR));
        service(entrance).delete();

        clock.passes(NEXT_LOOK);
        slices.lead(entrance, List.of(FOUR));

        assertNotNull(service(entrance).get());
    }

    @Test
    void a_service_gets_its_new_port_although_it_leads_where_it_led() {
        slices.lead(new Entrance(estate, entrance.suffix(), entrance.portName(), 6432), List.of(FOUR));

        assertEquals(List.of(6432), ports());
    }

    @Test
    void a_port_that_somebody_has_set_stays_and_the_remedy_is_told() {
        service(entrance)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"ports\": [{\"name\": \"postgresql\", \"port\": 6432}]}}");

        clock.passes(NEXT_LOOK);
        assertTrue(slices.lead(entrance, List.of(FOUR)));

        assertEquals(List.of(6432), ports());
        String told = refusals.of(estate.whose()).getFirst().why();
        assertTrue(told.contains("set it to 5432 in spec.ports"), told);
    }

    @Test
    void a_closing_that_was_refused_is_tried_again() {
        try (var _ = HouseRule.refusing(admin, estate.namespace(), "discovery.k8s.io/endpointslices")) {
            slices.takeOut(entrance, _ -> true);
            assertEquals(List.of("IPv4", FOUR.host()), told(entrance.name()));
        }

        Patience.until("the slice to be closed", Duration.ofMinutes(1), () -> {
            slices.takeOut(entrance, _ -> true);
            return told(entrance.name()).equals(CLOSED);
        });
    }

    @Test
    void the_next_estate_of_this_name_gets_its_service_at_once() {
        EstateSlices all = ofAllEstates();
        all.of(applied()).lead(entrance, List.of(FOUR));
        service(entrance).delete();

        all.of(applied()).lead(entrance, List.of(FOUR));

        assertNotNull(service(entrance).get());
    }

    private void fill(String name, Address address) {
        admin.resource(slice(name).orElseThrow())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"endpoints\": [{\"addresses\": [\"%s\"]}]}".formatted(address.host()));
    }

    private List<Integer> ports() {
        return service(entrance).get().getSpec().getPorts().stream()
                .map(ServicePort::getPort)
                .toList();
    }
}
