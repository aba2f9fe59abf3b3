package dev.siaga.cli;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.LocalCity;
import dev.siaga.fence.Permits;
import dev.siaga.operator.Lead;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * How far the clock of Patroni is from the operator's, by what each wrote into an object and when the API server says that it did. The clock of whoever asks
 * doesn't count. The API server tells whole seconds, so a second of the difference proves nothing and is left out.
 */
final class Clocks {
    private static final Duration RESOLUTION = Duration.ofSeconds(1);
    private static final List<String> OF_LOCK = List.of("metadata", "annotations", "renewTime");
    private static final List<String> OF_LEASE = List.of("spec", "renewTime");

    private Clocks() {}

    /** @param operators the operators' namespace */
    static Duration skew(Cluster cluster, EstateKey key, LocalCity local, String operators) {
        HasMetadata lock = new PatroniObjects(cluster, local)
                .lock()
                .orElseThrow(() -> new Problem("nobody holds Patroni's lock, so nothing shows the time of its clock"));
        Lease lease = lead(cluster, operators)
                .filter(Clocks::tellsTime)
                .or(() -> cluster.find(Lease.class, key.permitName())
                        .filter(Clocks::tellsTime)
                        .filter(permit -> isRenewed(permit, local)))
                .orElseThrow(() -> new Problem(
                        "nothing shows the time of the operator's clock: the Lease %s in %s is missing, or you may not get it"
                                .formatted(Lead.LEASE, operators)));
        Instant patroniSays = time(lock.getMetadata().getAnnotations().get("renewTime"));
        Instant operatorSays = lease.getSpec().getRenewTime().toInstant();
        return skew(patroniSays, written(lock, OF_LOCK), operatorSays, written(lease, OF_LEASE));
    }

    /** Empty also for who may only see the estate's namespace. */
    private static Optional<Lease> lead(Cluster cluster, String operators) {
        try {
            return cluster.find(Lease.class, operators, Lead.LEASE);
        } catch (Problem _) {
            return Optional.empty();
        }
    }

    private static boolean tellsTime(Lease lease) {
        return lease.getSpec() != null && lease.getSpec().getRenewTime() != null;
    }

    /**
     * A permit that was ended is dated back, and that of a standby city may be months old. Who bars a city by hand ends
     * its permit, and leaves the role in it as it was.
     */
    private static boolean isRenewed(Lease permit, LocalCity local) {
        return local.barred().isEmpty() && Permits.parse(permit) instanceof Permit.Primary held && !held.closed();
    }

    static Duration skew(Instant one, Instant oneWritten, Instant other, Instant otherWritten) {
        Duration apart = Duration.between(oneWritten, one)
                .minus(Duration.between(otherWritten, other))
                .abs();
        return apart.compareTo(RESOLUTION) > 0 ? apart.minus(RESOLUTION) : Duration.ZERO;
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException _) {
            throw new Problem("Patroni's lock has no readable timestamp: " + text);
        }
    }

    /** When whoever set this field wrote last, by the API server's clock. Others may have changed other fields since. */
    private static Instant written(HasMetadata object, List<String> field) {
        return Optional.ofNullable(object.getMetadata().getManagedFields()).stream()
                .flatMap(List::stream)
                .filter(entry ->
                        entry.getFieldsV1() != null && has(entry.getFieldsV1().getAdditionalProperties(), field))
                .map(ManagedFieldsEntry::getTime)
                .filter(Objects::nonNull)
                .map(Instant::parse)
                .max(Comparator.naturalOrder())
                .orElseThrow(() -> new Problem("the API server doesn't say when %s was written"
                        .formatted(object.getMetadata().getName())));
    }

    private static boolean has(Map<?, ?> fields, List<String> path) {
        return path.isEmpty()
                || fields.get("f:" + path.getFirst()) instanceof Map<?, ?> below
                        && has(below, path.subList(1, path.size()));
    }
}
