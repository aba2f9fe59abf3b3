package dev.siaga.traffic;

import dev.siaga.estate.TrafficPlan.Scale;
import dev.siaga.operator.Declined;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v1.ScaleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;

/**
 * What scales the services: a HorizontalPodAutoscaler, of which only {@code minReplicas} is ever written, or the scale subresource of what has the replicas.
 */
@Singleton
class ScaledObjects {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final String AUTOSCALER = "HorizontalPodAutoscaler";
    private static final Map<String, String[]> KNOWN = Map.of(
            AUTOSCALER,
            new String[] {"autoscaling/v2", "horizontalpodautoscalers"},
            "Deployment",
            new String[] {"apps/v1", "deployments"},
            "StatefulSet",
            new String[] {"apps/v1", "statefulsets"});

    /**
     * One as it is now.
     *
     * @param floor the least number of replicas that it asks for
     * @param most how many there can be
     * @param object by its metadata, for Events about it and so that nobody's later change is written over
     */
    record Seen(int floor, int most, GenericKubernetesResource object) {
        /** Whoever has taken the last replica away wants none: nobody gets them back by itself. */
        boolean off() {
            return floor == 0;
        }

        /** The ScaledObject of KEDA that owns this autoscaler. KEDA undoes every change of it. */
        Optional<String> kedaOwner() {
            return Optional.ofNullable(object.getMetadata().getLabels())
                    .map(labels -> labels.get("scaledobject.keda.sh/name"));
        }
    }

    private final KubernetesClient client;

    ScaledObjects(KubernetesClient client) {
        this.client = client;
    }

    /** Which field others must leave alone while it is raised. */
    static String field(Scale scale) {
        return scale.kind().equals(AUTOSCALER) ? "spec.minReplicas" : "spec.replicas";
    }

    /** Empty where there is none of this name. */
    Optional<Seen> read(String namespace, Scale scale) {
        try {
            return scale.kind().equals(AUTOSCALER) ? autoscaler(namespace, scale) : replicas(namespace, scale);
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Optional<Seen> autoscaler(String namespace, Scale scale) {
        return Optional.ofNullable(resource(namespace, scale).get()).map(found -> {
            int floor = found.get("spec", "minReplicas") instanceof Number least ? least.intValue() : 1;
            int most = found.get("spec", "maxReplicas") instanceof Number limit ? limit.intValue() : floor;
            return new Seen(floor, Math.min(most, scale.most().orElse(most)), found);
        });
    }

    private Optional<Seen> replicas(String namespace, Scale scale) {
        var found = resource(namespace, scale).scale();
        int floor = Optional.ofNullable(found.getSpec().getReplicas()).orElse(0);
        var object = new GenericKubernetesResource();
        object.setApiVersion(apiVersion(scale));
        object.setKind(scale.kind());
        object.setMetadata(new ObjectMetaBuilder(found.getMetadata()).build());
        return Optional.of(new Seen(floor, scale.most().orElse(floor), object));
    }

    /** Refused when somebody has changed it since it was seen. */
    void write(String namespace, Scale scale, Seen seen, int floor) {
        String version = seen.object().getMetadata().getResourceVersion();
        if (scale.kind().equals(AUTOSCALER)) {
            resource(namespace, scale)
                    .patch(
                            MERGE,
                            "{\"metadata\":{\"resourceVersion\":\"%s\"},\"spec\":{\"minReplicas\":%d}}"
                                    .formatted(version, floor));
            return;
        }
        resource(namespace, scale)
                .scale(new ScaleBuilder()
                        .withNewMetadata()
                        .withName(scale.name())
                        .withNamespace(namespace)
                        .withResourceVersion(version)
                        .endMetadata()
                        .withNewSpec()
                        .withReplicas(floor)
                        .endSpec()
                        .build());
    }

    private Resource<GenericKubernetesResource> resource(String namespace, Scale scale) {
        String apiVersion = apiVersion(scale);
        int slash = apiVersion.indexOf('/');
        var kind = new ResourceDefinitionContext.Builder()
                .withGroup(apiVersion.substring(0, slash))
                .withVersion(apiVersion.substring(slash + 1))
                .withKind(scale.kind())
                .withPlural(KNOWN.containsKey(scale.kind()) ? KNOWN.get(scale.kind())[1] : plural(apiVersion, scale))
                .withNamespaced(true)
                .build();
        return client.genericKubernetesResources(kind).inNamespace(namespace).withName(scale.name());
    }

    private static String apiVersion(Scale scale) {
        return KNOWN.containsKey(scale.kind())
                ? KNOWN.get(scale.kind())[0]
                : scale.apiVersion().orElseThrow();
    }

    /** The API server says it, and needs no right to answer that. */
    private String plural(String apiVersion, Scale scale) {
        return Optional.ofNullable(client.getApiResources(apiVersion)).stream()
                .flatMap(served -> served.getResources().stream())
                .filter(one ->
                        one.getKind().equals(scale.kind()) && !one.getName().contains("/"))
                .map(one -> one.getName())
                .findFirst()
                .orElseThrow(() -> new Declined(
                        "this cluster has no %s of %s: correct scale.kind and scale.apiVersion of the CityCluster's service"
                                .formatted(scale.kind(), apiVersion)));
    }
}
