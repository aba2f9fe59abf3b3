package dev.siaga.traffic;

import dev.siaga.adapter.wire.DnsCache;
import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.traffic.HostName.Known;
import dev.siaga.traffic.HostName.Resolver;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The IP addresses behind what the manifests name: an EndpointSlice takes nothing else, and cloud load balancers have only a name. Nobody waits for an answer. */
@Singleton
public class HostNames {
    /** Of the system's own: a lookup holds on to its thread, and virtual ones would wait for each other. */
    private static final int THREADS = 16;

    private final Resolver resolver;
    private final Executor threads;
    private final LongSupplier nanoTime;
    private final Map<String, HostName> names = new ConcurrentHashMap<>();

    @Inject
    HostNames() {
        this(DnsCache.SYSTEM::lookUp, threads(), System::nanoTime);
    }

    HostNames(Resolver resolver, Executor threads, LongSupplier nanoTime) {
        this.resolver = resolver;
        this.threads = threads;
        this.nanoTime = nanoTime;
    }

    private static Executor threads() {
        var threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                30,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("host-names-", 0).factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** Where this leads as far as is known; nowhere while nobody has answered. */
    List<Address> behind(Address address) {
        return known(address.host()).addresses().stream()
                .map(ip -> new Address(ip, address.port(), address.place()))
                .toList();
    }

    /** What is wrong with a host: for a human. */
    Optional<String> trouble(String host) {
        return known(host).trouble();
    }

    private Known known(String host) {
        HostName name = names.get(host);
        return name == null ? literal(host).orElseGet(() -> begun(host).look()) : name.look();
    }

    private HostName begun(String host) {
        names.values().removeIf(name -> !name.wanted());
        return names.computeIfAbsent(host, name -> new HostName(name, resolver, threads, nanoTime));
    }

    private static Optional<Known> literal(String host) {
        try {
            return Optional.of(HostName.judged(host, InetAddress.ofLiteral(host)));
        } catch (IllegalArgumentException _) {
            return host.contains(":")
                    ? Optional.of(new Known(
                            List.of(),
                            Optional.of(host + " is neither a name nor an IP address: a port has a field of its own")))
                    : Optional.empty();
        }
    }
}
