package dev.siaga.lab;

import java.util.List;
import java.util.stream.Stream;

/**
 * What clients see when one of several API servers loses power: their open connections are silent and nobody closes
 * them, while new ones are answered.
 */
public final class DeadConnections implements AutoCloseable {
    /** Columns of what {@code ss} prints. */
    private static final int LOCAL = 2;

    private static final int PEER = 3;

    private record Client(String ip, String port) {
        static Client in(String line, int column, String ip) {
            String address = line.strip().split("\\s+")[column];
            return new Client(ip, address.substring(address.lastIndexOf(':') + 1));
        }
    }

    private final City city;
    private final List<Client> clients;

    private DeadConnections(City city, Stream<Client> open) {
        this.city = city;
        clients = open.toList();
        if (clients.isEmpty()) {
            throw new IllegalStateException("found no connection to the API server of " + city);
        }
        rules("add");
    }

    /** All that Pods with these addresses have open now. */
    static DeadConnections ofPods(City city, List<String> ips) {
        var listing =
                "nsenter --net=/run/netns/" + city.hostNamespace() + " ss -Htn state established sport = :6443 dst ";
        return new DeadConnections(
                city,
                ips.stream().flatMap(ip -> Command.line(listing + ip).lines().map(line -> Client.in(line, PEER, ip))));
    }

    /** The same for a process outside the cities. */
    public static DeadConnections ofProcess(City city, long pid) {
        var dead = new DeadConnections(
                city,
                Command.line("ss -Htnp state established dport = :6443 dst " + city.hostIp())
                        .lines()
                        .filter(line -> line.contains("pid=" + pid + ","))
                        .map(line -> Client.in(line, LOCAL, Network.OBSERVER_IP)));
        // Of hundreds of ports, a new connection would soon get one again, and be silent too.
        var ports = dead.clients.stream().map(Client::port).toList();
        Command.run("sh", "-c", "echo \"$0\" >/proc/sys/net/ipv4/ip_local_reserved_ports", String.join(",", ports));
        return dead;
    }

    public int count() {
        return clients.size();
    }

    /** By one command, so that hundreds die at the same moment. */
    private void rules(String verb) {
        var command = Stream.of("sh", "-c", "printf '%s\\n' \"$@\" | ip -n \"$0\" -batch -", city.hostNamespace());
        var rules = clients.stream()
                .map(client ->
                        "rule %s to %s ipproto tcp dport %s blackhole".formatted(verb, client.ip(), client.port()));
        Command.run(Stream.concat(command, rules).toList());
    }

    @Override
    public void close() {
        rules("del");
    }
}
