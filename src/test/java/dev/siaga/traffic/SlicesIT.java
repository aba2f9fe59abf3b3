package dev.siaga.traffic;

import static dev.siaga.estate.GivenEstate.JAKARTA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.app.WholeOperator;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.estate.TrafficPlan.Place;
import dev.siaga.operator.AtOnce;
import dev.siaga.operator.WrittenObjects;
import dev.siaga.patroni.PatroniMembers;
import dev.siaga.patroni.PatroniParts;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.traffic.SliceManifest.Family;
import dev.siaga.traffic.Slices.Entrance;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which slices lead where. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class SlicesIT extends SliceScenario {
    private static final Address NAMED = new Address("db.bandung.example.org", 5432);

    @Test
    void each_family_of_addresses_has_a_slice_of_its_own() {
        Entrance entrance = entrance("both");
        Slices slices = replica();

        assertTrue(slices.lead(entrance, List.of(FOUR, SIX)));
        assertEquals(List.of("IPv4", "10.20.254.10"), told(entrance.name()));
        assertEquals(List.of("IPv6", "fd00:20::10"), told(entrance.name() + ".ipv6"));

        assertTrue(slices.lead(entrance, List.of(SIX)));
        assertEquals(List.of("IPv4"), told(entrance.name()), "the family that it has is for life");
        assertEquals(List.of("IPv6", "fd00:20::10"), told(entrance.name() + ".ipv6"));

        assertTrue(slices.lead(entrance, List.of(FOUR)));
        assertEquals(List.of("IPv4", "10.20.254.10"), told(entrance.name()));
        assertEquals(List.of("IPv6"), told(entrance.name() + ".ipv6"));
    }

    @Test
    void another_replica_goes_on_with_the_slices_that_it_finds() {
        Entrance entrance = entrance("found");
        replica().lead(entrance, List.of(SIX, FOUR));

        assertTrue(replica().lead(entrance, List.of(FOUR)));

        assertEquals(List.of("IPv6"), told(entrance.name()));
        assertEquals(List.of("IPv4", "10.20.254.10"), told(entrance.name() + ".ipv4"));
        assertTrue(replica().lead(entrance, List.of(SIX)));
        assertEquals(List.of("IPv4"), told(entrance.name() + ".ipv4"), "what it doesn't need it empties");
    }

    @Test
    void a_service_that_one_family_is_enough_for_has_one_slice() {
        Entrance entrance = entrance("one");

        replica().lead(entrance, List.of(FOUR));

        assertFalse(slice(entrance.name() + ".ipv6").isPresent());
    }

    @Test
    void a_name_is_led_to_by_its_addresses_and_where_it_has_none_all_stays() {
        Entrance entrance = entrance("named");
        Slices slices = replica();
        slices.lead(entrance, List.of(FOUR));

        assertFalse(slices.lead(entrance, List.of(NAMED)), "nobody knows the name");
        assertEquals(List.of("IPv4", "10.20.254.10"), told(entrance.name()));
        zone.put(NAMED.host(), List.of("127.0.0.1", "169.254.169.254"));
        assertFalse(replica().lead(entrance, List.of(NAMED)), "an API server refuses these");

        zone.put(NAMED.host(), List.of("10.20.0.2", "127.0.0.1", "10.20.0.1", "fd00:20::1"));
        assertTrue(replica().lead(entrance, List.of(NAMED)));
        assertEquals(List.of("IPv4", "10.20.0.1", "10.20.0.2"), told(entrance.name()));
        assertEquals(List.of("IPv6", "fd00:20::1"), told(entrance.name() + ".ipv6"));
    }

    @Test
    void a_pod_of_the_city_is_on_its_node_and_what_the_user_has_made_of_the_service_stays() {
        Entrance entrance = entrance("local");
        replica().lead(entrance, List.of(FOUR));
        service(entrance)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"type\": \"LoadBalancer\", \"externalTrafficPolicy\": \"Local\"}}");

        replica()
                .lead(
                        entrance,
                        List.of(new Address(
                                "10.10.0.7", 5432, Optional.of(new Place("node-1", "orders-db-0", "b4c1")))));

        Endpoint endpoint = slice(entrance.name()).orElseThrow().getEndpoints().getFirst();
        assertEquals("node-1", endpoint.getNodeName());
        assertEquals("orders-db-0", endpoint.getTargetRef().getName());
        Service service = service(entrance).get();
        assertEquals("Local", service.getSpec().getExternalTrafficPolicy());
    }

    @Test
    void what_somebody_has_changed_or_deleted_does_not_stand_as_it_was_written() {
        Entrance entrance = entrance("seen");
        var written = new WrittenObjects(new AtOnce(operator));
        written.apply("seen", SliceManifest.service(entrance));
        written.apply("seen", SliceManifest.slice(entrance, entrance.name(), Family.IPV4, List.of(FOUR)));
        assertTrue(written.stands("seen"));
        assertFalse(written.stands("another"));

        var slices = admin.discovery().v1().endpointSlices().inNamespace(estate.namespace());
        slices.withName(entrance.name()).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"endpoints\": []}");
        assertFalse(written.stands("seen"));

        written.apply("seen", SliceManifest.slice(entrance, entrance.name(), Family.IPV4, List.of(FOUR)));
        assertTrue(written.stands("seen"));
        slices.withName(entrance.name()).delete();
        assertFalse(written.stands("seen"));
    }

    @Test
    void while_nobody_writes_readers_follow_their_members_and_get_no_other_one() {
        Entrance entrance = entrance("ro");
        var readers = new ReaderSlices(replica());
        Address behind = member("db-2", "10.10.0.9");
        readers.lead(entrance, List.of(member("db-0", "10.10.0.1"), member("db-1", "10.10.0.2")));

        readers.stay(entrance, List.of(member("db-1", "10.10.0.2"), behind));
        assertEquals(List.of("IPv4", "10.10.0.2"), told(entrance.name()));

        readers.stay(entrance, List.of(behind));
        assertEquals(List.of("IPv4", "10.10.0.2"), told(entrance.name()), "none of theirs runs");

        readers.stay(entrance, List.of(member("db-0", "fd00:10::3"), behind));
        assertEquals(List.of("IPv6", "fd00:10::3"), told(entrance.name() + ".ipv6"));

        new ReaderSlices(replica()).stay(entrance, List.of(member("db-0", "10.10.0.4"), behind));
        assertEquals(List.of("IPv4", "10.10.0.4"), told(entrance.name()), "an operator that has just started");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_address_that_its_pod_has_left_is_taken_out_and_that_of_another_city_stays(boolean restarted) {
        Entrance entrance = entrance("left-" + restarted);
        Slices slices = replica();
        slices.lead(
                entrance,
                List.of(FOUR, member("db-0", "10.10.0.1"), member("db-1", "10.10.0.2"), member("db-2", "10.10.0.3")));
        List<Pod> now = List.of(pod("db-0", "10.10.0.1"), pod("db-1", "10.10.0.3"), pod("db-2", null));

        (restarted ? replica() : slices).takeOut(entrance, address -> PodAddresses.left(address, now));

        assertEquals(List.of("IPv4", "10.20.254.10", "10.10.0.1"), told(entrance.name()));
    }

    @Test
    void a_replica_that_has_just_started_closes_both_slices_and_makes_none() {
        Entrance entrance = entrance("closed");
        replica().takeOut(entrance, _ -> true);
        assertFalse(slice(entrance.name()).isPresent());

        replica().lead(entrance, List.of(SIX, FOUR));
        replica().takeOut(entrance, _ -> true);

        assertEquals(List.of("IPv6"), told(entrance.name()));
        assertEquals(List.of("IPv4"), told(entrance.name() + ".ipv4"));
    }

    /** A Pod keeps its address when its data is deleted. */
    @ParameterizedTest
    @CsvSource({"initializing new cluster, false", "starting, true"})
    void readers_leave_a_member_of_the_primary_city_that_makes_an_empty_database(String state, boolean stay) {
        Entrance entrance = entrance("ro");
        EstateSlices slices = ofAllEstates();
        var jakarta = applied();
        slices.of(jakarta).lead(entrance, List.of(member("db-0", "10.10.0.1")));
        GivenEstate.hears(
                jakarta, Map.of("holder", GivenEstate.holder(JAKARTA, 1), "epoch", GivenEstate.epoch(JAKARTA, 1)));
        jakarta.permitSeen(new Permit.Primary(1, clock.now().plusSeconds(6)));
        jakarta.observed(GivenEstate.look(clock.now(), false, Reported.stopped("db-0", state, Optional.empty())));
        var members = new PatroniMembers(operator, null) {
            @Override
            public Optional<List<Pod>> pods(LocalCity city) {
                return Optional.of(List.of(SlicesIT.this.pod("db-0", "10.10.0.1")));
            }
        };

        new TrafficSlices(slices, names(), PatroniParts.with(members)).follow(jakarta);

        assertEquals(stay, told(entrance.name()).contains("10.10.0.1"));
    }

    private Pod pod(String name, String ip) {
        return admin.getKubernetesSerialization()
                .unmarshal(
                        "metadata: {name: %s, uid: b4c1}\nspec: {nodeName: node-1}\nstatus: {podIP: %s}"
                                .formatted(name, ip),
                        Pod.class);
    }
}
