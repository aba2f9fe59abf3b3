package dev.siaga.lab.kubelet;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The Pods' addresses, given in turn, as a real cluster does. So a Pod that is replaced, or whose Node starts again, has
 * another address than before, and nobody answers at the old one.
 */
final class AddressPool {
    private static final int FIRST = 10;
    private static final int LAST = 250;

    private final Settings settings;
    private final Set<Address> used = new HashSet<>();
    private final Map<Integer, Integer> lastHosts = new HashMap<>();

    record Address(int node, int host) {}

    AddressPool(Settings settings) {
        this.settings = settings;
    }

    /** An address that a Pod had before this kubelet started. Nobody gets it while this one runs: the Pod's status may still name it. */
    synchronized void passOver(String ip) {
        parse(ip).ifPresent(used::add);
    }

    synchronized Address take(int node) {
        int host = lastHosts.getOrDefault(node, LAST);
        for (int tried = FIRST; tried <= LAST; tried++) {
            host = host == LAST ? FIRST : host + 1;
            var address = new Address(node, host);
            if (used.add(address)) {
                lastHosts.put(node, host);
                return address;
            }
        }
        throw new IllegalStateException("no address left on node " + node);
    }

    synchronized void release(Address address) {
        used.remove(address);
    }

    private Optional<Address> parse(String ip) {
        var parts = ip.split("\\.");
        if (!ip.startsWith("10." + settings.number() + ".") || parts.length != 4) {
            return Optional.empty();
        }
        return Optional.of(new Address(Integer.parseInt(parts[2]), Integer.parseInt(parts[3])));
    }
}
