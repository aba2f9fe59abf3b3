package dev.siaga.operator;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.quarkus.kubernetes.client.KubernetesClientObjectMapper;
import io.quarkus.kubernetes.client.KubernetesResources;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/**
 * The framework copies a resource before each turn, by writing it as JSON and reading that: it costs more than the turn.
 * Spec and status of an estate's resources are records that nobody changes, so their copies share them.
 */
@Singleton
class QuickCopies {
    @Produces
    @Singleton
    @SuppressWarnings("rawtypes") // as Quarkus offers them
    KubernetesSerialization serialization(
            @KubernetesClientObjectMapper ObjectMapper mapper, @KubernetesResources Class[] kinds) {
        KubernetesSerialization json = new Sharing(mapper);
        for (Class<?> kind : kinds) {
            json.registerKubernetesResource(kind.asSubclass(KubernetesResource.class));
        }
        return json;
    }

    private static final class Sharing extends KubernetesSerialization {
        Sharing(ObjectMapper mapper) {
            super(mapper, false);
        }

        @Override
        @SuppressWarnings("unchecked") // each copy has the class of its original
        public <T> T clone(T resource) {
            return switch (resource) {
                case FailoverPolicy policy -> (T) filled(new FailoverPolicy(), policy);
                case CityCluster city -> (T) filled(new CityCluster(), city);
                default -> super.clone(resource);
            };
        }

        private static <P, S> CustomResource<P, S> filled(CustomResource<P, S> copy, CustomResource<P, S> original) {
            copy.setMetadata(new ObjectMetaBuilder(original.getMetadata()).build());
            copy.setSpec(original.getSpec());
            copy.setStatus(original.getStatus());
            return copy;
        }
    }
}
