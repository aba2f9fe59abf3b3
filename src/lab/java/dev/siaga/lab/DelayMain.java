package dev.siaga.lab;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * The program behind {@link Distance}: it gives each city's router a tunnel, and delays every packet from one to another. Arguments: the delay in
 * nanoseconds, and the cities. Each line of its input names a city from which nothing leaves any more. It answers a line when it is ready and after each
 * one, and ends with its input.
 */
public final class DelayMain {
    static final String DEVICE = "far0";
    private static final int CITY_IN_DESTINATION = Tunnel.HEADER_BYTES + 17;
    private static final int IPV4 = 4;

    private record Packet(byte[] bytes, long due) {}

    private final Map<Integer, Tunnel> tunnels;
    private final long delayNanos;
    private final Set<Tunnel> unplugged = ConcurrentHashMap.newKeySet();

    private DelayMain(long delayNanos, List<String> cities) {
        this.delayNanos = delayNanos;
        tunnels = cities.stream().map(City::named).collect(Collectors.toMap(City::number, DelayMain::tunnel));
    }

    public static void main(String[] args) {
        var delay = new DelayMain(Long.parseLong(args[0]), List.of(args).subList(1, args.length));
        delay.tunnels.values().forEach(delay::carry);
        System.out.println("ready");
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(city -> {
                    delay.unplugged.add(delay.tunnels.get(City.named(city).number()));
                    System.out.println("unplugged");
                });
    }

    /** The device is made here and moved: the program that holds it stays outside of the city. */
    private static Tunnel tunnel(City city) {
        var name = "far" + city.number();
        var tunnel = Tunnel.open(name);
        Command.line("ip link set " + name + " netns " + city.routerNamespace() + " name " + DEVICE);
        Command.line("ip -n " + city.routerNamespace() + " link set " + DEVICE + " up");
        return tunnel;
    }

    private void carry(Tunnel from) {
        var under = new LinkedBlockingQueue<Packet>();
        Thread.ofPlatform().daemon().start(() -> {
            for (var bytes = from.read(); bytes.length > 0; bytes = from.read()) {
                if (!unplugged.contains(from)) {
                    under.add(new Packet(bytes, System.nanoTime() + delayNanos));
                }
            }
        });
        Thread.ofPlatform().daemon().start(() -> deliver(under));
    }

    private void deliver(LinkedBlockingQueue<Packet> under) {
        try {
            while (true) {
                var next = under.take();
                while (next.due() - System.nanoTime() > 0) {
                    LockSupport.parkNanos(next.due() - System.nanoTime());
                }
                var to = tunnels.get((int) next.bytes()[CITY_IN_DESTINATION]);
                if (to != null && next.bytes()[Tunnel.HEADER_BYTES] >> 4 == IPV4) {
                    to.write(next.bytes());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
