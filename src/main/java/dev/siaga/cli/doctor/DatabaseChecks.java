package dev.siaga.cli.doctor;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What PostgreSQL itself does after a restart or a failover. */
final class DatabaseChecks {
    private DatabaseChecks() {}

    static List<Finding> of(Facts facts) {
        return Stream.of(dataFolder(facts), lostSlot(facts), logicalSlots(facts))
                .flatMap(Optional::stream)
                .toList();
    }

    static Finding survival(Facts.LogicalSlot slot) {
        return slot.survives()
                ? Finding.good("logical slots", slot.text())
                : Finding.advice("logical slots", slot.text(), "see docs/change-capture.md");
    }

    /** PostgreSQL 18 refuses a physical slot that has lost its WAL, and earlier Patronis keep such a slot. */
    private static Optional<Finding> lostSlot(Facts facts) {
        String check = "Patroni's version";
        List<Facts.Member> old =
                members(facts).stream().filter(Facts.Member::keepsLostSlots).toList();
        List<String> affected = old.stream()
                .filter(member -> member.postgres().orElse(0) >= 18)
                .map(Facts.Member::name)
                .toList();
        return Doctor.when(
                        !affected.isEmpty(),
                        Finding.fault(
                                check,
                                "%s: PostgreSQL 18 needs Patroni 4.1.4 or newer. With an older one, a city whose slot has lost its WAL never streams again"
                                        .formatted(Doctor.some(affected)),
                                "upgrade Patroni. Until then, drop such a slot on the primary with pg_drop_replication_slot"))
                .or(
                        () -> Doctor.when(
                                old.stream()
                                        .anyMatch(member -> member.postgres().isEmpty()),
                                Finding.unknown(
                                        check,
                                        "Patroni didn't report the version of PostgreSQL through the API server's proxy. PostgreSQL 18 needs Patroni 4.1.4 or newer")));
    }

    /** With agents, the status lists the slots that exist. */
    private static Optional<Finding> logicalSlots(Facts facts) {
        return facts.settings() instanceof Known.Seen<Facts.Settings>(Facts.Settings settings)
                ? settings.slots()
                        .logical()
                        .filter(permanent ->
                                !permanent.isEmpty() || !facts.failover().agents())
                        .map(permanent -> Finding.advice(
                                "logical slots",
                                permanent.isEmpty()
                                        ? "wal_level is logical. Without the fencing agent, a consumer's slot is missing after the primary has moved to another city"
                                        : "Patroni would make the slots %s again at another position in a promoted city, so Siaga removes them from a standby city's configuration"
                                                .formatted(Doctor.some(permanent)),
                                "use failover slots instead, with the fencing agent: see docs/change-capture.md"))
                : Optional.empty();
    }

    private static List<Facts.Member> members(Facts facts) {
        return facts.members() instanceof Known.Seen<List<Facts.Member>>(List<Facts.Member> members)
                ? members
                : List.of();
    }

    /**
     * Only advice, because the image's own script may set the mode, and nobody can see that. The images of the known
     * operators do.
     */
    private static Optional<Finding> dataFolder(Facts facts) {
        List<String> exposed = members(facts).stream()
                .filter(Facts.Member::groupWritable)
                .map(Facts.Member::name)
                .toList();
        return Doctor.when(
                !exposed.isEmpty() && facts.owner().name().equals("None"),
                Finding.advice(
                        "data folder",
                        "fsGroup makes the data of %s writable for the group whenever the Pod is made again: PostgreSQL then doesn't start, unless the image sets the mode back"
                                .formatted(Doctor.some(exposed)),
                        "set securityContext.fsGroupChangePolicy to OnRootMismatch in the StatefulSet, and run chmod 0700 on the data folder before Patroni starts"));
    }
}
