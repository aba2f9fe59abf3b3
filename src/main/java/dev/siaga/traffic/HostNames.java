package dev.siaga.traffic;

import dev.siaga.adapter.wire.DnsCache;
import dev.siaga.estate.TrafficPlan.Address;
import io.netty.util.NetUtil;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The IP addresses of a host that an EndpointSlice can take. Cloud load balancers have only a name. Nothing here waits for DNS. */
@Singleton
public class HostNames {
    private final DnsCache dns;

    @Inject
    HostNames() {
        this(DnsCache.SYSTEM);
    }

    HostNames(DnsCache dns) {
        this.dns = dns;
    }

    /** Empty until DNS has answered. */
    List<Address> behind(Address address) {
        return usable(address.host()).stream()
                .map(ip -> new Address(ip, address.port(), address.place()))
                .toList();
    }

    /** What is wrong with a host, for a human. */
    Optional<String> trouble(String host) {
        return cause(host).map(why -> host + ": " + why);
    }

    private Optional<String> cause(String host) {
        if (hasPort(host)) {
            return Optional.of("this is neither a name nor an IP address; a port has a field of its own");
        }
        String failed = "this cluster's resolver finds no address for it";
        return switch (dns.state(host)) {
            case UNRESOLVED -> Optional.of(failed);
            case STALE ->
                Optional.of(
                        failed + "; until then its last known addresses are used: " + String.join(", ", usable(host)));
            case LITERAL, PENDING, RESOLVED ->
                addresses(host)
                        .filter(address -> !isUsable(address))
                        .findFirst()
                        .map(address -> "no Service may route to a loopback, link-local or multicast address, such as "
                                + NetUtil.toAddressString(address));
        };
    }

    /** Sorted, because a resolver gives them in a new order each time. */
    private List<String> usable(String host) {
        return addresses(host)
                .filter(HostNames::isUsable)
                .map(NetUtil::toAddressString)
                .distinct()
                .sorted()
                .toList();
    }

    private Stream<InetAddress> addresses(String host) {
        return hasPort(host) ? Stream.empty() : dns.addresses(host, Duration.ZERO).stream();
    }

    private static boolean hasPort(String host) {
        return host.contains(":") && !NetUtil.isValidIpV6Address(host);
    }

    /** An API server refuses a whole EndpointSlice that has one of the others. */
    private static boolean isUsable(InetAddress address) {
        return !address.isAnyLocalAddress()
                && !address.isLoopbackAddress()
                && !address.isLinkLocalAddress()
                && !address.isMulticastAddress();
    }
}
