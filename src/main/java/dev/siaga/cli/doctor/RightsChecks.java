package dev.siaga.cli.doctor;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether the operator may do what it must, and not much more. */
final class RightsChecks {
    private static final String CHECK = "operator's permissions";

    private RightsChecks() {}

    static List<Finding> rights(Facts.Rights rights) {
        List<Finding> findings = Stream.of(
                        Doctor.when(
                                !rights.missingInCluster().isEmpty(),
                                Finding.fault(
                                        CHECK,
                                        "the operator may not " + Doctor.some(rights.missingInCluster()),
                                        Doctor.INSTALL
                                                + "; its ClusterRole siaga-cluster, its Role siaga or a binding was changed")),
                        Doctor.when(
                                !rights.missingHere().isEmpty(),
                                Finding.fault(
                                        CHECK,
                                        "in this namespace the operator may not " + Doctor.some(rights.missingHere()),
                                        rights.grant())))
                .flatMap(Optional::stream)
                .toList();
        return Stream.concat(
                        findings.isEmpty()
                                ? Stream.of(Finding.good(
                                        CHECK, "the operator's service account may do all that config/rbac grants"))
                                : findings.stream(),
                        rights.everywhere() ? Stream.of(everywhere()) : Stream.empty())
                .toList();
    }

    private static Finding everywhere() {
        return Finding.advice(
                "operator's reach",
                "the operator may change Pods, ConfigMaps and Services also where no estate is",
                "narrow that as docs/security.md#permissions-only-where-estates-are shows");
    }
}
