package dev.siaga.cli.doctor;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What keeps PostgreSQL from starting again, or Siaga from verifying its settings. */
final class DatabaseChecks {
    private DatabaseChecks() {}

    static List<Finding> of(Facts facts) {
        return Stream.concat(dataFolder(facts).stream(), login(facts).stream()).toList();
    }

    /**
     * Only advice, because the image's own script may set the mode, and nobody can see that. The images of the known
     * operators do.
     */
    private static Optional<Finding> dataFolder(Facts facts) {
        List<String> exposed = facts.members() instanceof Known.Seen<List<Facts.Member>>(List<Facts.Member> members)
                ? members.stream()
                        .filter(Facts.Member::groupWritable)
                        .map(Facts.Member::name)
                        .toList()
                : List.of();
        return Doctor.when(
                !exposed.isEmpty() && facts.owner().name().equals("None"),
                Finding.advice(
                        "data folder",
                        "fsGroup makes the data of %s writable for the group whenever the Pod is made again: PostgreSQL then doesn't start, unless the image sets the mode back"
                                .formatted(Doctor.some(exposed)),
                        "set securityContext.fsGroupChangePolicy to OnRootMismatch in the StatefulSet, and run chmod 0700 on the data folder before Patroni starts"));
    }

    private static Optional<Finding> login(Facts facts) {
        return Doctor.when(
                facts.commitsWait() && !facts.logsIn(),
                Finding.advice(
                        "synchronous_commit",
                        "Siaga can't read it from PostgreSQL, so it wouldn't notice if ALTER SYSTEM lowered it",
                        "make a role that may only log in, and name its Secret in the CityCluster's patroni.postgresSecret"));
    }
}
