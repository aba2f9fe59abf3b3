package dev.siaga.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.wire.DnsCache;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.estate.TrafficPlan.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** By a resolver of the test's own, whose lookups run when the test says so. */
class HostNamesTest {
    private static final String BANDUNG = "db.bandung.example.org";

    private final Map<String, List<String>> zone = new HashMap<>();
    private final Deque<Runnable> lookups = new ArrayDeque<>();
    private long now;
    private final HostNames names = new HostNames(new DnsCache(this::lookUp, () -> now, lookups::add));

    @Test
    void who_asks_never_waits_and_has_the_answer_the_next_time() {
        zone.put(BANDUNG, List.of("10.20.0.2", "10.20.0.1", "fd00:20::1"));

        assertEquals(List.of(), behind(BANDUNG));
        assertEquals(Optional.empty(), names.trouble(BANDUNG));
        answer();

        assertEquals(List.of("10.20.0.1", "10.20.0.2", "fd00:20::1"), behind(BANDUNG), "in an order that stays");
    }

    @Test
    void a_name_is_followed_to_its_new_addresses() {
        zone.put(BANDUNG, List.of("10.20.0.1"));
        behind(BANDUNG);
        answer();
        zone.put(BANDUNG, List.of("10.20.0.9"));

        assertEquals(List.of("10.20.0.1"), behind(BANDUNG));
        assertEquals(0, lookups.size(), "a moment ago");
        later(5);
        assertEquals(List.of("10.20.0.1"), behind(BANDUNG));
        answer();

        assertEquals(List.of("10.20.0.9"), behind(BANDUNG));
    }

    @Test
    void while_the_resolver_fails_the_last_answer_counts_and_the_trouble_is_told() {
        zone.put(BANDUNG, List.of("10.20.0.1"));
        behind(BANDUNG);
        answer();
        zone.clear();
        for (int i = 0; i < 3; i++) {
            later(5);
            behind(BANDUNG);
            answer();
        }

        assertEquals(List.of("10.20.0.1"), behind(BANDUNG));
        assertEquals(
                "db.bandung.example.org: this cluster's resolver finds no address for it; until then its last known addresses are used: 10.20.0.1",
                names.trouble(BANDUNG).orElseThrow());
        zone.put(BANDUNG, List.of("10.20.0.1"));
        later(5);
        behind(BANDUNG);
        answer();
        assertEquals(Optional.empty(), names.trouble(BANDUNG));
    }

    @Test
    void a_resolver_that_says_nothing_is_told_and_asked_no_second_question() {
        behind(BANDUNG);
        later(3);
        assertEquals(Optional.empty(), names.trouble(BANDUNG));
        later(1);

        assertTrue(names.trouble(BANDUNG).orElseThrow().contains("finds no address"));
        assertEquals(1, lookups.size());
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 127.0.0.1",
        "::1, ::1",
        "0.0.0.0, 0.0.0.0",
        "169.254.1.1, 169.254.1.1",
        "fe80::1, fe80::1",
        "224.0.0.1, 224.0.0.1"
    })
    void where_no_slice_may_lead_is_told_and_left_out(String refused, String told) {
        zone.put(BANDUNG, List.of("10.20.0.1", refused));
        behind(BANDUNG);
        answer();

        assertEquals(List.of("10.20.0.1"), behind(BANDUNG));
        assertTrue(names.trouble(BANDUNG).orElseThrow().endsWith("such as " + told));
        assertEquals(List.of(), behind(refused), "nor is it by itself");
        assertTrue(names.trouble(refused).isPresent());
    }

    @ParameterizedTest
    @CsvSource({"10.20.254.10, 10.20.254.10", "FD00:20:0::10, fd00:20::10"})
    void an_ip_address_is_nobodys_question(String written, String address) {
        assertEquals(List.of(address), behind(written));
        assertEquals(Optional.empty(), names.trouble(written));
        assertEquals(0, lookups.size());
    }

    @Test
    void a_port_beside_the_host_is_told_with_its_remedy() {
        assertEquals(List.of(), behind("10.20.254.10:5433"));
        assertTrue(names.trouble("10.20.254.10:5433").orElseThrow().endsWith("a port has a field of its own"));
        assertEquals(0, lookups.size());
    }

    @Test
    void the_field_of_a_city_that_leads_nowhere_is_named() {
        zone.put(BANDUNG, List.of("10.20.0.1"));
        var city = new CityClusterSpec(
                null,
                null,
                new CityClusterSpec.Streaming(BANDUNG, null, "readers.bandung.example.org", null, null),
                null,
                null,
                new CityClusterSpec.Gateway("169.254.1.1"),
                null,
                null,
                null,
                null,
                null,
                null);
        AddressWatch.trouble(city, names);
        answer();
        answer();

        assertEquals(
                "spec.streaming.readHost: readers.bandung.example.org: this cluster's resolver finds no address for it; "
                        + "spec.gateway.address: 169.254.1.1: no Service may route to a loopback, link-local or multicast address, such as 169.254.1.1",
                AddressWatch.trouble(city, names));
    }

    private List<String> behind(String host) {
        return names.behind(new Address(host, 5432)).stream().map(Address::host).toList();
    }

    private void later(int seconds) {
        now += TimeUnit.SECONDS.toNanos(seconds);
    }

    private void answer() {
        lookups.remove().run();
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        if (!zone.containsKey(host)) {
            throw new UnknownHostException(host);
        }
        return zone.get(host).stream().map(InetAddress::ofLiteral).toArray(InetAddress[]::new);
    }
}
