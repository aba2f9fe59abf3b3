package dev.siaga.traffic;

import dev.siaga.estate.Entrances;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.operator.AtOnce;
import dev.siaga.operator.Declined;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Refusals.Whose;
import dev.siaga.operator.WrittenObjects;
import dev.siaga.traffic.SliceManifest.Family;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Services without a selector and the EndpointSlices behind them. Writes only what changed, also what somebody else
 * did: it looks from time to time. Of a Service only the fields it needs, so that whoever else applies it may make it a
 * load balancer. They belong to nobody, so that clients keep their address when the policy is deleted.
 */
@Singleton
class Slices {
    private static final Duration REPAIR_EVERY = Duration.ofSeconds(30);
    /** What was refused is written again. */
    private static final Duration AGAIN = Duration.ofSeconds(2);

    private static final int UNPROCESSABLE = 422;
    private static final PatchContext MERGE = new PatchContext.Builder()
            .withPatchType(PatchType.JSON_MERGE)
            .withFieldManager("siaga")
            .build();

    private static final ResourceDefinitionContext SLICE = new ResourceDefinitionContext.Builder()
            .withGroup("discovery.k8s.io")
            .withVersion("v1")
            .withKind("EndpointSlice")
            .withPlural("endpointslices")
            .withNamespaced(true)
            .build();

    /** A Service of an estate: its name after the estate's, and its one port. */
    record Entrance(EstateKey estate, String suffix, String portName, int port) {
        String name() {
            return Entrances.name(estate, suffix);
        }

        private String slice() {
            return "EndpointSlice " + name();
        }

        private String key() {
            return estate.namespace() + "/" + name();
        }
    }

    /**
     * What was written, or seen to stand, {@code at} a time. {@code first}: the family of the slice that is called as
     * its Service, which it keeps for life. {@code second}: whether there may be addresses of the other family.
     */
    private record Applied(List<Address> targets, Family first, boolean second, long at) {
        Applied seen() {
            return new Applied(targets, first, second, System.nanoTime());
        }
    }

    private final KubernetesClient client;
    private final WrittenObjects written;
    private final FoundSlices unwritten;
    private final HostNames names;
    private final Refusals refusals;
    private final EstateRegistry estates;
    private final Map<String, Applied> applied = new ConcurrentHashMap<>();

    Slices(KubernetesClient client, HostNames names, Refusals refusals, EstateRegistry estates) {
        this.estates = estates;
        this.client = client;
        this.written = new WrittenObjects(new AtOnce(client));
        this.unwritten = new FoundSlices(written);
        this.refusals = refusals;
        this.names = names;
    }

    /**
     * Lets a Service lead to these, which share a port. Without any, connections to it are refused at once; while it
     * isn't known at which IP addresses they are, it leads where it led.
     *
     * @return whether it leads there
     */
    boolean lead(Entrance entrance, List<Address> targets) {
        List<Address> found = targets.stream()
                .flatMap(target -> names.behind(target).stream())
                .distinct()
                .toList();
        if (found.isEmpty() && !targets.isEmpty()) {
            return false;
        }
        Whose whose = entrance.estate().whose();
        String service = "Service " + entrance.name();
        String slice = entrance.slice();
        Applied before = applied.get(entrance.key());
        if (before != null && before.targets().equals(found) && stands(entrance, before)) {
            if (refusals.dueAgain(whose, service, AGAIN)) {
                refusals.guard(whose, service, () -> keepService(entrance));
            }
            return true;
        }
        if (refusals.refusedWithin(whose, slice, AGAIN)) {
            return false;
        }
        // Where the Service is there, its slice alone leads clients to the primary, and they wait for that.
        boolean leads = refusals.guard(whose, slice, () -> write(entrance, found));
        refusals.guard(whose, service, () -> keepService(entrance));
        return leads;
    }

    /** One that leads by other means than Siaga's slices is somebody's own: to rename its port could cut off its clients. */
    private void keepService(Entrance entrance) {
        Service wanted = SliceManifest.service(entrance);
        Optional<Service> found = written.read(wanted);
        Optional<String> hindrance = found.flatMap(Entrances::hindrance);
        if (hindrance.isPresent()) {
            throw new Declined(hindrance.get());
        }
        found.filter(service -> SliceManifest.holds(service, entrance))
                .ifPresentOrElse(
                        service -> written.keep(entrance.key(), service), () -> written.apply(entrance.key(), wanted));
    }

    /** Where a Service leads now. */
    List<Address> targets(Entrance entrance) {
        Applied before = applied.get(entrance.key());
        return before != null ? before.targets() : unwritten.targets(entrance);
    }

    private boolean stands(Entrance entrance, Applied before) {
        if (System.nanoTime() - before.at()
                < estates.crowd().stretched(REPAIR_EVERY).toNanos()) {
            return true;
        }
        boolean stands = written.stands(entrance.key());
        if (stands) {
            applied.put(entrance.key(), before.seen());
        }
        return stands;
    }

    /** Takes addresses out, whichever replica put them in. */
    void takeOut(Entrance entrance, Predicate<Address> which) {
        Whose whose = entrance.estate().whose();
        if (refusals.refusedWithin(whose, entrance.slice(), AGAIN)) {
            return;
        }
        List<Address> before = targets(entrance);
        List<Address> kept = before.stream().filter(which.negate()).toList();
        if (!kept.equals(before)) {
            refusals.guard(whose, entrance.slice(), () -> write(entrance, kept));
        }
    }

    /** What isn't written whole is forgotten, so that all of it is written the next time. */
    private void write(Entrance entrance, List<Address> targets) {
        Applied before = applied.remove(entrance.key());
        written.forget(entrance.key());
        unwritten.forget(entrance);
        Family first = writeFirst(
                entrance,
                targets,
                before != null
                        ? before.first()
                        : targets.stream().findFirst().map(Family::of).orElse(Family.IPV4));
        List<Address> others = of(first.other(), targets);
        if (!others.isEmpty()) {
            apply(entrance, SliceManifest.second(entrance, first.other()), first.other(), others);
        } else if (before == null || before.second()) {
            empty(entrance, SliceManifest.second(entrance, first.other()));
        }
        applied.put(entrance.key(), new Applied(targets, first, !others.isEmpty(), System.nanoTime()));
    }

    /** Answers the family that the slice has: of one that another replica has made, only the API server knows it. */
    private Family writeFirst(Entrance entrance, List<Address> targets, Family likely) {
        try {
            apply(entrance, entrance.name(), likely, of(likely, targets));
            return likely;
        } catch (KubernetesClientException e) {
            if (e.getCode() != UNPROCESSABLE || !String.valueOf(e.getMessage()).contains("addressType")) {
                throw e;
            }
            apply(entrance, entrance.name(), likely.other(), of(likely.other(), targets));
            return likely.other();
        }
    }

    /** An apply without addresses removes only Siaga's own. After a restore or an edit by hand they are another's. */
    private void apply(Entrance entrance, String name, Family family, List<Address> targets) {
        var slice = written.apply(entrance.key(), SliceManifest.slice(entrance, name, family, targets));
        if (targets.isEmpty()
                && SliceManifest.targets(entrance, slice).findAny().isPresent()) {
            empty(entrance, name);
        }
    }

    /**
     * Takes all addresses out of a slice, if there is one. Only a merge patch leaves it at that, and only an untyped
     * object sends an empty list.
     */
    private void empty(Entrance entrance, String name) {
        var emptied = new GenericKubernetesResourceBuilder()
                .withApiVersion("discovery.k8s.io/v1")
                .withKind("EndpointSlice")
                .withNewMetadata()
                .withName(name)
                .withNamespace(entrance.estate().namespace())
                .endMetadata()
                .addToAdditionalProperties("endpoints", List.of())
                .build();
        try {
            client.genericKubernetesResources(SLICE).resource(emptied).patch(MERGE);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    private static List<Address> of(Family family, List<Address> targets) {
        return targets.stream().filter(target -> Family.of(target) == family).toList();
    }
}
