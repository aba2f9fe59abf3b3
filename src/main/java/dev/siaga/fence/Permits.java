package dev.siaga.fence;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The permit as a Lease of the city's own Kubernetes API, which the admission policy takes as its parameter. Every write compares the
 * resource version of what was read, so that two writers never undo each other. A finalizer keeps it in force when somebody deletes it: without a
 * permit the city's primary would stop.
 */
@Singleton
public class Permits {
    static final String ROLE = "siaga.dev/role";
    static final String EPOCH = "siaga.dev/epoch";
    /** Absent where any member of the city may hold the lock. */
    static final String MEMBER = "siaga.dev/member";

    /** The epoch, and the time of the switchover that ends it. */
    static final String HANDING = "siaga.dev/handing";

    private final KubernetesClient client;

    public Permits(KubernetesClient client) {
        this.client = client;
    }

    /** A permit as it was read, with the object to compare with; empty when there is none yet. */
    public record Stored(Permit permit, Optional<Lease> object) {
        /** Whether somebody has deleted it: it goes when Siaga lets go of the estate. */
        public boolean kept() {
            return object.filter(Lease::isMarkedForDeletion).isPresent();
        }
    }

    /** Reads from the API server itself, never from a cache: this read is also the proof that the server is alive. */
    public Stored read(EstateKey estate) {
        Lease lease = stored(estate);
        return lease == null
                ? new Stored(new Permit.Absent(), Optional.empty())
                : new Stored(parse(lease), Optional.of(lease));
    }

    /** Writes the next permit over the one that was read; false when somebody else wrote in between. */
    public boolean replace(EstateKey estate, String city, Stored expected, Permit next, Duration length) {
        return replaced(estate, city, expected, next, length).isPresent();
    }

    /** The same, and returns what is stored, so that the next write needs no read. */
    public Optional<Stored> replaced(EstateKey estate, String city, Stored expected, Permit next, Duration length) {
        return written(
                        render(estate, city, expected, next, length),
                        expected.object().isEmpty())
                .map(lease -> new Stored(next, Optional.of(lease)));
    }

    private Optional<Lease> written(Lease lease, boolean first) {
        try {
            return Optional.of(store(lease, first));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Closes a permit that has expired, and moves its end back by the margin. From then on even a member whose clock
     * is behind can't renew its lock, and nobody can take the city out of standby. A renewal that is still on its way
     * to a slow API server is refused, because the resource version has changed. Returns true if the write took
     * effect.
     */
    public boolean seal(EstateState estate, Stored stored) {
        Instant now = estate.clock().now();
        if (!(stored.permit() instanceof Permit.Primary ended) || !ended.endedAt(now)) {
            return false;
        }
        Instant back = now.minus(estate.estate().timing().margin());
        Instant trifle = ended.until().minusMillis(1);
        Permit.Primary last =
                new Permit.Primary(ended.epoch(), back.isBefore(trifle) ? back : trifle, true, ended.member());
        boolean done = replace(
                estate.key(),
                estate.self().name(),
                stored,
                last,
                estate.estate().timing().permit());
        if (done) {
            estate.permitSealed(last, ended);
        }
        return done;
    }

    /** Null when there is none. */
    public Lease stored(EstateKey estate) {
        return client.leases()
                .inNamespace(estate.namespace())
                .withName(estate.permitName())
                .get();
    }

    /** A write over what was read: the API server compares the resource version. Answers what it has stored. */
    public Lease store(Lease lease, boolean first) {
        var leases =
                client.leases().inNamespace(lease.getMetadata().getNamespace()).resource(lease);
        return first ? leases.create() : leases.update();
    }

    void delete(EstateKey estate) {
        Lease lease = stored(estate);
        if (lease != null && lease.removeFinalizer(AdmissionManifest.IN_FORCE)) {
            store(lease, false);
        }
        client.leases()
                .inNamespace(estate.namespace())
                .withName(estate.permitName())
                .delete();
    }

    /** Anything that isn't a permit of ours reads as absent; the admission policy refuses renewals under it. */
    public static Permit parse(Lease lease) {
        Map<String, String> annotations = lease.getMetadata().getAnnotations();
        try {
            long epoch = Long.parseLong(annotations.getOrDefault(EPOCH, "0"));
            return switch (annotations.getOrDefault(ROLE, "")) {
                case "standby" -> new Permit.Standby(epoch);
                case "primary" ->
                    new Permit.Primary(epoch, end(lease), false, member(annotations), handing(annotations, epoch));
                case "ended" -> new Permit.Primary(epoch, end(lease), true, member(annotations));
                case "recloning" -> new Permit.Recloning(epoch, end(lease));
                default -> new Permit.Absent();
            };
        } catch (NumberFormatException | DateTimeParseException | NullPointerException e) {
            return new Permit.Absent();
        }
    }

    /** An empty name is none, as the admission policy reads it. */
    private static Optional<String> member(Map<String, String> annotations) {
        return Optional.ofNullable(annotations.get(MEMBER)).filter(name -> !name.isEmpty());
    }

    /** A switchover of an earlier epoch is ignored, as the admission policy ignores it. */
    private static Optional<Instant> handing(Map<String, String> annotations, long epoch) {
        String before = epoch + " ";
        return Optional.ofNullable(annotations.get(HANDING))
                .filter(move -> move.startsWith(before))
                .map(move -> Instant.parse(move.substring(before.length())));
    }

    private static Instant end(Lease lease) {
        return lease.getSpec()
                .getRenewTime()
                .toInstant()
                .plusSeconds(lease.getSpec().getLeaseDurationSeconds());
    }

    private static Optional<Instant> until(Permit permit) {
        return switch (permit) {
            case Permit.Primary p -> Optional.of(p.until());
            case Permit.Recloning r -> Optional.of(r.until());
            case Permit.Standby _, Permit.Absent _ -> Optional.empty();
        };
    }

    /** The admission policy knows primary and standby; under any other word no member holds the lock. */
    private static String role(Permit permit) {
        return switch (permit) {
            case Permit.Primary p -> p.closed() ? "ended" : "primary";
            case Permit.Recloning _ -> "recloning";
            case Permit.Standby _ -> "standby";
            case Permit.Absent _ -> "";
        };
    }

    private static Map<String, String> bounds(Permit permit) {
        Map<String, String> bounds = new HashMap<>();
        if (permit instanceof Permit.Primary p) {
            p.member().ifPresent(name -> bounds.put(MEMBER, name));
            p.handing().ifPresent(move -> bounds.put(HANDING, p.epoch() + " " + move));
        }
        return bounds;
    }

    private static Lease render(EstateKey estate, String city, Stored expected, Permit next, Duration length) {
        LeaseBuilder builder = expected.object()
                .map(LeaseBuilder::new)
                .orElseGet(() -> new LeaseBuilder().withNewMetadata().endMetadata());
        // A Lease counts whole seconds, and what is left of them is in its beginning: the end is what every reader
        // computes.
        int seconds = (int) Math.max(1, length.toSeconds());
        Instant start = until(next).map(end -> end.minusSeconds(seconds)).orElseGet(Instant::now);
        Lease lease = builder.editMetadata()
                .withName(estate.permitName())
                .withNamespace(estate.namespace())
                .addToLabels("app.kubernetes.io/managed-by", "siaga")
                .addToLabels("siaga.dev/policy", estate.policy())
                .addToAnnotations(ROLE, role(next))
                .addToAnnotations(EPOCH, Long.toString(next.epoch()))
                .removeFromAnnotations(MEMBER)
                .removeFromAnnotations(HANDING)
                .addToAnnotations(bounds(next))
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(city)
                .withLeaseDurationSeconds(seconds)
                .withRenewTime(
                        start.truncatedTo(java.time.temporal.ChronoUnit.MICROS).atZone(ZoneOffset.UTC))
                .withLeaseTransitions((int) Math.min(next.epoch(), Integer.MAX_VALUE))
                .endSpec()
                .build();
        return lasting(lease);
    }

    private static Lease lasting(Lease lease) {
        if (!lease.isMarkedForDeletion()) {
            lease.addFinalizer(AdmissionManifest.IN_FORCE);
        }
        return lease;
    }
}
