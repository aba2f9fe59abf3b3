package dev.siaga.lab;

import java.util.List;

/**
 * What clients see when one of several API servers loses power: their open connections are silent and nobody closes
 * them, while new ones are answered.
 */
public final class DeadConnections implements AutoCloseable {
    private final City city;
    private final List<String> peers;

    private DeadConnections(City city, List<String> peers) {
        this.city = city;
        this.peers = peers;
    }

    /** All that these addresses have open to the city's API server now. */
    public static DeadConnections of(City city, List<String> clients) {
        var peers = clients.stream().flatMap(ip -> open(city, ip).stream()).toList();
        if (peers.isEmpty()) {
            throw new IllegalStateException(clients + " have no connection to the API server of " + city);
        }
        var dead = new DeadConnections(city, peers);
        dead.rules("add");
        return dead;
    }

    private static List<String> open(City city, String ip) {
        var listing = "nsenter --net=/run/netns/%s ss -Htn state established sport = :6443 dst %s";
        return Command.line(listing.formatted(city.hostNamespace(), ip))
                .lines()
                .map(line -> line.substring(line.lastIndexOf(':') + 1).strip())
                .map(port -> "to %s ipproto tcp dport %s".formatted(ip, port))
                .toList();
    }

    public int count() {
        return peers.size();
    }

    private void rules(String verb) {
        peers.forEach(
                peer -> Command.line("ip -n %s rule %s %s blackhole".formatted(city.hostNamespace(), verb, peer)));
    }

    @Override
    public void close() {
        rules("del");
    }
}
