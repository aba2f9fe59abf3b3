package dev.siaga.cli.doctor;

import java.util.List;

/** Whose Patroni it is, and whether that operator and Siaga let each other be. */
final class MakerChecks {

    private static final String CHECK = "PostgreSQL operator";

    private MakerChecks() {}

    static List<Finding> of(Facts.Owner owner) {
        return owner.refusal()
                .map(why -> List.of(Finding.told(CHECK, why)))
                .orElseGet(() -> owner.missing()
                        .judged(
                                CHECK,
                                missing -> List.of(missing.map(remedy -> undone(owner, remedy))
                                        .orElseGet(() -> recognised(owner)))));
    }

    private static Finding recognised(Facts.Owner owner) {
        return owner.name().equals("Crunchy")
                ? Finding.advice(
                        CHECK,
                        "Siaga is untried with Crunchy's PGO. It is tested with Percona's operator, which was made from PGO",
                        "try a switchover and a drill before you rely on it")
                : Finding.good(CHECK, owner.name());
    }

    private static Finding undone(Facts.Owner owner, String remedy) {
        return Finding.fault(
                CHECK,
                "the operator of %s applies settings at each sync that Siaga can't work with".formatted(owner.name()),
                remedy);
    }
}
