package dev.siaga.cli.doctor;

import java.util.ArrayList;
import java.util.List;

/** Whether a Cluster of CloudNativePG can be fenced, promoted and pointed at the other cities. */
final class CloudNativePgChecks {
    private static final String CLUSTER = "Cluster";
    private static final String AGENT = "fencing agent";

    private CloudNativePgChecks() {}

    static List<Finding> of(Facts.CloudNativePg cluster) {
        List<Finding> findings = new ArrayList<>(cluster.unmet().stream()
                .map(fault -> Finding.told(CLUSTER, fault))
                .toList());
        if (findings.isEmpty()) {
            findings.add(
                    Finding.good(CLUSTER, cluster.cluster() + " can be promoted, and can follow every other city"));
        }
        findings.add(
                cluster.withoutAgent().isEmpty()
                        ? Finding.good(AGENT, "no instance lacks it")
                        : Finding.fault(
                                AGENT,
                                "%s: no agent runs there, so nothing stops an old primary"
                                        .formatted(Doctor.some(cluster.withoutAgent())),
                                "run kubectl siaga adopt. With GitOps, patch the Cluster with what kubectl siaga init --cluster-patch prints. Either restarts the instances"));
        return findings;
    }

    static List<Finding> instances(List<Facts.Member> members) {
        List<String> unready = members.stream()
                .filter(member -> !member.ready())
                .map(Facts.Member::name)
                .toList();
        if (members.isEmpty() || !unready.isEmpty()) {
            return List.of(Finding.fault(
                    "members",
                    members.isEmpty() ? "the Cluster has no instance" : Doctor.some(unready) + " not ready",
                    "see kubectl cnpg status"));
        }
        return List.of(
                members.size() < 2
                        ? Finding.advice(
                                "members",
                                "there is only one: each of its restarts is an outage, or a failover to another city",
                                "set spec.instances to 2 or more")
                        : Finding.good("members", members.size() + " ready"));
    }
}
