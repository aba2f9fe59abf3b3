package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator's own trouble is no evidence against a database. The lab's operators know the quorum by names. */
@Tag("slow")
class DnsDownIT extends FaultScenario {
    /** Longer than the JVM keeps an address by default, and than a permit and the fence grace together. */
    private static final Duration A_WHILE = Duration.ofSeconds(35);

    @Test
    @Fault("dns-down")
    void without_dns_a_restart_of_the_quorums_member_moves_no_primary_and_deletes_no_pod() {
        patchPolicy("{\"lease\": %s}".formatted(Policies.LEASE_OF_USERS));
        awaitDns("True");
        var before = pods();
        var blocked = lab().linesOfSiaga("has been blocked for").size();

        lab().cities().forEach(city -> city.dnsDown(true));
        awaitDns("False");
        awaitNothingMovesFor(A_WHILE);
        lab().killProcess(old().name(), "quorum");
        lab().startProcess(old().name(), "quorum");
        awaitNothingMovesFor(A_WHILE);

        var condition = running().policies().condition(old(), "DnsHealthy").orElseThrow();
        var deleted = before.stream().filter(Predicate.not(pods()::contains)).count();
        running()
                .judges()
                .tell("dns-down failovers=%d pods_deleted=%d condition=%s outage_s=%.1f"
                        .formatted(moves(), deleted, condition.getReason(), outage().toMillis() / 1000.0));
        assertEquals(0, deleted);
        assertTrue(condition.getMessage().contains(old().quorumName()), condition::getMessage);
        assertEquals(blocked, lab().linesOfSiaga("has been blocked for").size(), "warnings of blocked event loops");
        assertUnnoticed();

        lab().cities().forEach(city -> city.dnsDown(false));
        awaitDns("True");
    }

    private void awaitDns(String status) {
        running()
                .until(
                        "DnsHealthy to be " + status + " in every city",
                        PATIENCE,
                        () -> City.ALL.stream()
                                .allMatch(city -> running()
                                        .policies()
                                        .condition(city, "DnsHealthy")
                                        .filter(condition ->
                                                condition.getStatus().equals(status))
                                        .isPresent()));
    }

    private Set<String> pods() {
        return City.ALL.stream()
                .flatMap(city -> client(city).pods().inNamespace(Estate.NAMESPACE).list().getItems().stream())
                .map(Pod::getMetadata)
                .filter(pod -> pod.getDeletionTimestamp() == null)
                .map(pod -> pod.getUid())
                .collect(Collectors.toSet());
    }
}
