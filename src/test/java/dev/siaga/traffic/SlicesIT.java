package dev.siaga.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.estate.TrafficPlan.Place;
import dev.siaga.lab.SingleCity;
import dev.siaga.operator.AtOnce;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.WrittenObjects;
import dev.siaga.traffic.SliceManifest.Family;
import dev.siaga.traffic.Slices.Entrance;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against a real API server, with the operator's rights and no other. Names are answered by the test. */
class SlicesIT {
    private static final EstateKey ESTATE = new EstateKey("orders", "orders");
    private static final Address FOUR = new Address("10.20.254.10", 5432);
    private static final Address SIX = new Address("fd00:20::10", 5432);
    private static final Address NAMED = new Address("db.bandung.example.org", 5432);

    @TempDir
    private static Path folder;

    private static SingleCity city;
    private static KubernetesClient operator;

    private final Map<String, List<String>> zone = new HashMap<>();

    @BeforeAll
    static void install() {
        city = SingleCity.start(folder);
        city.prepareForOperator();
        city.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(ESTATE.namespace())
                        .endMetadata()
                        .build())
                .create();
        operator = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder()
                        .withAutoConfigure(false)
                        .withMasterUrl(city.client().getMasterUrl().toString())
                        .withCaCertData(city.client().getConfiguration().getCaCertData())
                        .withOauthToken(city.serviceAccountToken("siaga-system", "siaga"))
                        .build())
                .build();
    }

    @AfterAll
    static void stop() {
        operator.close();
        city.close();
    }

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
        city.client()
                .services()
                .inNamespace(ESTATE.namespace())
                .withName(entrance.name())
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
        Service service = city.client()
                .services()
                .inNamespace(ESTATE.namespace())
                .withName(entrance.name())
                .get();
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

        var slices = city.client().discovery().v1().endpointSlices().inNamespace(ESTATE.namespace());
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

    private static Pod pod(String name, String ip) {
        return city.client()
                .getKubernetesSerialization()
                .unmarshal(
                        "metadata: {name: %s, uid: b4c1}\nspec: {nodeName: node-1}\nstatus: {podIP: %s}"
                                .formatted(name, ip),
                        Pod.class);
    }

    private static Address member(String pod, String ip) {
        return new Address(ip, 5432, Optional.of(new Place("node-1", pod, "b4c1")));
    }

    private static Entrance entrance(String suffix) {
        return new Entrance(ESTATE, suffix, "postgresql", 5432);
    }

    /** One that has just begun to lead. */
    private Slices replica() {
        return new Slices(
                operator,
                new HostNames(this::lookUp, Runnable::run, System::nanoTime),
                new Refusals(new SimpleMeterRegistry()),
                new EstateRegistry(operator, List.of(), OperatorClock.SYSTEM, "jakarta"));
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        if (!zone.containsKey(host)) {
            throw new UnknownHostException(host);
        }
        return zone.get(host).stream().map(InetAddress::ofLiteral).toArray(InetAddress[]::new);
    }

    /** The family of a slice and its addresses. */
    private static List<String> told(String name) {
        EndpointSlice slice = slice(name).orElseThrow();
        return Stream.concat(
                        Stream.of(slice.getAddressType()),
                        Stream.ofNullable(slice.getEndpoints())
                                .flatMap(List::stream)
                                .flatMap(endpoint -> endpoint.getAddresses().stream()))
                .toList();
    }

    private static Optional<EndpointSlice> slice(String name) {
        return Optional.ofNullable(city.client()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace(ESTATE.namespace())
                .withName(name)
                .get());
    }
}
