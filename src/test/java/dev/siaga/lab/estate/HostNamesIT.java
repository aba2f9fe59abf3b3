package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cities that know each other by names, as behind the load balancers of clouds, whose addresses come and go. */
@Tag("slow")
class HostNamesIT extends FaultScenario {
    /** The last number of each city's address for its primary. */
    private static final int AT_FIRST = 10;

    private static final int LATER = 30;

    private static final String NAME = """
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: db-%1$s, namespace: orders}
            spec: {clusterIP: None, ports: [{name: postgresql, port: 5432}]}
            ---
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: db-%1$s, namespace: orders, labels: {kubernetes.io/service-name: db-%1$s}}
            addressType: IPv4
            endpoints: [{addresses: [%2$s], conditions: {ready: true}}]
            ports: [{name: postgresql, port: 5432}]
            """;
    private static final String BALANCER = """
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: orders-db-later, namespace: orders}
            spec:
              type: LoadBalancer
              loadBalancerIP: %s
              selector: {application: patroni, cluster-name: orders-db, role: primary}
              ports: [{name: postgresql, port: 5432, targetPort: 5432}]
            """;

    @Test
    @Fault("host-names")
    void writers_and_readers_reach_the_next_primary_by_its_name_though_all_addresses_have_changed() throws IOException {
        tellNames(AT_FIRST);
        City.ALL.forEach(named -> new CityClusters(lab())
                .change(
                        named,
                        "{\"spec\": {\"streaming\": {\"host\": \"db-%s.orders.svc.cluster.local\"}}}"
                                .formatted(named)));
        running().awaitWhole(old(), PATIENCE);
        awaitLedTo(others(), old(), AT_FIRST);

        tellNames(LATER);
        City.ALL.forEach(city -> running().estate().pointStreams(city, "nobody"));
        awaitLedTo(others(), old(), LATER);
        running().awaitWhole(old(), PATIENCE);
        running().awaitWrites(City.ALL, PATIENCE);

        faultBegins();
        lab().cutOff(old().name());
        City next = takenOver("host-names");

        List<City> third = RunningEstate.except(old(), next);
        awaitLedTo(third, next, LATER);
        running().awaitWrites(others(), PATIENCE);
        assertEquals(
                List.of(),
                third.stream()
                        .filter(city ->
                                running().estate().led(city, "orders-ro").isEmpty())
                        .toList(),
                "readers");
    }

    private void awaitLedTo(List<City> cities, City primary, int number) {
        cities.forEach(city -> awaitWritersLed(city, address(primary, number)));
    }

    /** From now on the names of all cities lead to these addresses, in every city; behind each is the city's primary, if it has it. */
    private void tellNames(int number) throws IOException {
        String names = City.ALL.stream()
                .map(city -> NAME.formatted(city, address(city, number)))
                .collect(Collectors.joining());
        for (City city : City.ALL) {
            String balancer = number == AT_FIRST ? "" : BALANCER.formatted(address(city, number));
            lab().applyManifests(
                            city.name(),
                            Files.writeString(
                                    lab().overlayFolder(city, "names-%d.yaml".formatted(number)), names + balancer));
        }
    }

    private static String address(City city, int number) {
        return "10.%d.254.%d".formatted(city.number(), number);
    }
}
