package dev.siaga.lab;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Makes the ways between cities longer, with nothing of the kernel's but a tunnel: what a city sends another one goes through this program, which holds each packet for
 * half the time that a question and its answer are to take. Ends with {@link #close}, or when every link is healed.
 */
public final class Distance implements AutoCloseable {
    private static final String DEVICE = "far0";
    private static final int CITY_IN_DESTINATION = 17;
    private static final int IPV4 = 4;

    private record Packet(byte[] bytes, long due) {}

    private final Map<Integer, Tunnel> tunnels;
    private final List<City> cities;
    private final long oneWayNanos;
    private final Set<Tunnel> unplugged = ConcurrentHashMap.newKeySet();

    private Distance(List<City> cities, Duration thereAndBack) {
        this.cities = List.copyOf(cities);
        this.oneWayNanos = thereAndBack.toNanos() / 2;
        this.tunnels = cities.stream().collect(Collectors.toMap(City::number, Distance::tunnel, (one, _) -> one));
    }

    /** From now on a question from city to city takes so much longer to be answered. */
    public static Distance between(List<City> cities, Duration thereAndBack) {
        var distance = new Distance(cities, thereAndBack);
        distance.tunnels.values().forEach(distance::carry);
        distance.eachWay((from, to) -> "dev " + DEVICE + " src " + from.gatewayIp());
        return distance;
    }

    /** Nothing leaves this city any more. Call it before a power cut: the tunnel would tell peers of each process that dies. */
    public void unplug(City city) {
        unplugged.add(tunnels.get(city.number()));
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
                    under.add(new Packet(bytes, System.nanoTime() + oneWayNanos));
                }
            }
            under.add(new Packet(new byte[0], 0));
        });
        Thread.ofPlatform().daemon().start(() -> deliver(under));
    }

    private void deliver(LinkedBlockingQueue<Packet> under) {
        try {
            for (var next = under.take(); next.bytes().length > 0; next = under.take()) {
                while (next.due() - System.nanoTime() > 0) {
                    LockSupport.parkNanos(next.due() - System.nanoTime());
                }
                var to = tunnels.get((int) next.bytes()[CITY_IN_DESTINATION]);
                if (to != null && next.bytes()[0] >> 4 == IPV4) {
                    to.write(next.bytes());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void eachWay(BiFunction<City, City, String> way) {
        for (City from : cities) {
            cities.stream()
                    .filter(to -> !to.equals(from))
                    .forEach(to -> Command.line("ip -n %s route replace %s %s"
                            .formatted(from.routerNamespace(), to.network(), way.apply(from, to))));
        }
    }

    @Override
    public void close() {
        eachWay((from, to) -> "via " + to.wanIp() + " src " + from.gatewayIp());
        cities.forEach(city -> Command.line("ip -n " + city.routerNamespace() + " link del " + DEVICE));
    }
}
