package dev.siaga.lab;

import java.util.List;

/**
 * The connections between the quorum's members. TCP doubles its pause after each lost packet, so one that lived through
 * a cut can stay silent for as long again after the cut is healed.
 */
final class QuorumLinks {
    private QuorumLinks() {}

    /** A connection, by the address and port of each end. */
    record Link(City city, String here, String there) {
        /** Its member connects anew at once. A kernel that can't end it leaves it to come back by itself. */
        void end() {
            Command.attempt(List.of("ss", "-N", city.hostNamespace(), "-tK", "src", here, "dst", there));
        }
    }

    /** Those of a city's member that wait to send something again. */
    static List<Link> stalled(City city) {
        return Command.line("ss -N %s -HtniO state established sport = :%2$d or dport = :%2$d"
                        .formatted(city.hostNamespace(), Quorum.PEER_PORT))
                .lines()
                .filter(line -> line.contains(" backoff:"))
                .map(line -> line.strip().split("\\s+"))
                .map(fields -> new Link(city, fields[2], fields[3]))
                .toList();
    }
}
