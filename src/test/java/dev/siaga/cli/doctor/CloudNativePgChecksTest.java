package dev.siaga.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CloudNativePgChecksTest {

    @Test
    void a_prepared_cluster_has_no_fault() {
        assertEquals(
                List.of(),
                faults(new Facts.CloudNativePg("db", List.of(), List.of(), Optional.empty(), new TreeMap<>())));
    }

    @Test
    void an_unmet_requirement_and_an_instance_without_the_agent_are_a_fault_each() {
        assertEquals(
                List.of("Cluster", "fencing agent"),
                faults(new Facts.CloudNativePg(
                        "db", List.of("it is wrong: mend it"), List.of("db-2"), Optional.empty(), new TreeMap<>())));
    }

    private static List<String> faults(Facts.CloudNativePg cluster) {
        return ExaminedCity.with(CloudNativePgChecks.of(cluster, List.of()), Finding.Verdict.FAULT).stream()
                .map(Finding::check)
                .toList();
    }
}
