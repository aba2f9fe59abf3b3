package dev.siaga.patroni;

import dev.siaga.adapter.wire.Guarded;
import dev.siaga.city.EstatePods;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.LocalCity;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Where the Patroni members of this city's estates listen, of all of them. */
@Singleton
class MemberAddresses implements Guarded {
    private static final long FOR = Duration.ofSeconds(1).toNanos();
    private static final int ANY = 0;

    /** The members of one estate, and the port of Patroni's REST interface there. */
    record Members(List<Pod> pods, int port) {}

    private record Known(Map<InetAddress, Integer> ports, long at) {}

    private final Supplier<Stream<Members>> estates;
    private Optional<Known> known = Optional.empty();

    @Inject
    MemberAddresses(EstateRegistry estates, PatroniMembers members) {
        this(() -> estates.all().stream().map(estate -> of(estate.local(), members)));
    }

    MemberAddresses(Supplier<Stream<Members>> estates) {
        this.estates = estates;
    }

    private static Members of(LocalCity city, PatroniMembers members) {
        return new Members(members.pods(city).orElse(List.of()), city.port());
    }

    @Override
    public Optional<String> at(InetAddress address, int port) {
        Integer guarded = ports().get(address);
        return guarded != null && (guarded == ANY || guarded == port)
                ? Optional.of("a Patroni member")
                : Optional.empty();
    }

    /** Many services are measured every few seconds: the Pods aren't gone through for each question, nor by all who ask at once. */
    private synchronized Map<InetAddress, Integer> ports() {
        long now = System.nanoTime();
        Known last = known.filter(found -> now - found.at() < FOR).orElseGet(() -> new Known(look(), now));
        known = Optional.of(last);
        return last.ports();
    }

    private Map<InetAddress, Integer> look() {
        Map<InetAddress, Integer> ports = new HashMap<>();
        estates.get()
                .forEach(members -> members.pods()
                        .forEach(pod -> addresses(pod)
                                .forEach(
                                        address -> ports.put(address, EstatePods.onNode(pod) ? members.port() : ANY))));
        return ports;
    }

    private static Stream<InetAddress> addresses(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.concat(
                        Stream.ofNullable(status.getPodIP()),
                        Stream.ofNullable(status.getPodIPs())
                                .flatMap(List::stream)
                                .map(PodIP::getIp)))
                .filter(ip -> !ip.isBlank())
                .map(InetAddress::ofLiteral);
    }
}
