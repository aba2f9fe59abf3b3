package dev.siaga.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a Cluster of CloudNativePG can be fenced, promoted and pointed at the other cities. */
final class CloudNativePgChecks {
    private static final String CLUSTER = "Cluster";
    private static final String AGENT = "fencing agent";

    private CloudNativePgChecks() {}

    static List<Finding> of(Facts.CloudNativePg cluster, List<Facts> others) {
        List<Finding> findings = new ArrayList<>(cluster.unmet().stream()
                .map(fault -> Finding.told(CLUSTER, fault))
                .toList());
        if (findings.isEmpty()) {
            findings.add(Finding.good(
                    CLUSTER, cluster.cluster() + " can be promoted, and has an external cluster for every other city"));
        }
        findings.add(
                cluster.withoutAgent().isEmpty()
                        ? Finding.good(AGENT, "no instance lacks it")
                        : Finding.fault(
                                AGENT,
                                "%s: no agent runs there, so nothing stops an old primary"
                                        .formatted(Doctor.some(cluster.withoutAgent())),
                                "run kubectl siaga adopt. With GitOps, patch the Cluster with what kubectl siaga init --cluster-patch prints. Either restarts the instances"));
        List<CertificateChecks.OtherCity> cities = cluster.others().entrySet().stream()
                .map(city -> new CertificateChecks.OtherCity(
                        city.getKey(), Optional.of(city.getValue()), tls(city.getKey(), others)))
                .toList();
        cluster.tls().ifPresent(own -> findings.addAll(CertificateChecks.of(own, cities)));
        return findings;
    }

    private static Optional<ClusterTls> tls(String city, List<Facts> asked) {
        return asked.stream()
                .filter(facts -> facts.city().equals(city))
                .flatMap(facts -> facts.cloudNativePg().stream())
                .flatMap(known -> known instanceof Known.Seen<Facts.CloudNativePg>(var seen)
                        ? seen.tls().stream()
                        : Stream.empty())
                .findFirst();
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
