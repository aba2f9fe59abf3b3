package dev.siaga.traffic;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * One host name, looked up again and again, by one thread at a time and never by whoever asks: a resolver may take its time. What it last led to counts
 * for as long as it leads nowhere.
 */
final class HostName {
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration WANTED = Duration.ofMinutes(10);

    /** Asks the system. Blocks. */
    @FunctionalInterface
    interface Resolver {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    /** What a host leads to, and what is wrong with it. Neither: nobody has answered yet. */
    record Known(List<String> addresses, Optional<String> trouble) {
        private static final Known NOTHING = new Known(List.of(), Optional.empty());

        Known {
            addresses = List.copyOf(addresses);
        }
    }

    private final String host;
    private final Resolver resolver;
    private final Executor threads;
    private final LongSupplier nanoTime;
    private Known known = Known.NOTHING;
    private Optional<Long> askedAt = Optional.empty();
    private boolean asking;
    private long wantedAt;

    HostName(String host, Resolver resolver, Executor threads, LongSupplier nanoTime) {
        this.host = host;
        this.resolver = resolver;
        this.threads = threads;
        this.nanoTime = nanoTime;
    }

    /** What is known now; looked up anew if that is due, which counts at a later call. */
    synchronized Known look() {
        wantedAt = nanoTime.getAsLong();
        if (!asking && since(EVERY)) {
            asking = true;
            askedAt = Optional.of(wantedAt);
            threads.execute(this::ask);
        }
        return asking && since(PATIENCE) ? failed("no resolver of this cluster answers") : known;
    }

    synchronized boolean wanted() {
        return nanoTime.getAsLong() - wantedAt < WANTED.toNanos();
    }

    private boolean since(Duration time) {
        return askedAt.filter(at -> nanoTime.getAsLong() - at < time.toNanos()).isEmpty();
    }

    private void ask() {
        try {
            learn(judged(host, resolver.lookUp(host)));
        } catch (UnknownHostException | RuntimeException e) {
            learn(new Known(List.of(), Optional.of("this cluster's resolver finds no address for it")));
        }
    }

    private synchronized void learn(Known now) {
        asking = false;
        known = now.addresses().isEmpty() ? failed(now.trouble().orElse("it has no address")) : now;
    }

    private Known failed(String why) {
        String last = known.addresses().isEmpty()
                ? ""
                : "; until then its last known addresses are used: " + String.join(", ", known.addresses());
        return new Known(known.addresses(), Optional.of(host + ": " + why + last));
    }

    /** Those of a host's addresses to which a Service can lead; resolvers tell them in a new order each time. */
    static Known judged(String host, InetAddress... found) {
        Map<Boolean, List<String>> usable = Arrays.stream(found)
                .collect(Collectors.partitioningBy(
                        HostName::usable, Collectors.mapping(NetUtil::toAddressString, Collectors.toList())));
        return new Known(
                usable.get(true).stream().distinct().sorted().toList(),
                usable.get(false).isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                "%s: no Service may route to a loopback, link-local or multicast address, such as %s"
                                        .formatted(host, usable.get(false).getFirst())));
    }

    /** An API server refuses the others in an EndpointSlice, and with them all of it. */
    private static boolean usable(InetAddress address) {
        return !address.isAnyLocalAddress()
                && !address.isLoopbackAddress()
                && !address.isLinkLocalAddress()
                && !address.isMulticastAddress();
    }
}
