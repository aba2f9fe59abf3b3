package dev.siaga.slo;

import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.operator.Apply;
import dev.siaga.operator.OwnedObjects;
import dev.siaga.operator.Refusal;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.util.Optional;

/**
 * Writes PrometheusRules for the Prometheus Operator: only what differs, and nothing that isn't Siaga's. Every way it ends is a
 * standing.
 */
@Singleton
class PrometheusRules {
    /** How the recording of a ServiceSLO stands, as a condition tells it. */
    record Standing(boolean recorded, String reason, String message) {}

    private static final Standing NO_OPERATOR = new Standing(
            false,
            "NoPrometheusOperator",
            "this cluster has no kind PrometheusRule of monitoring.coreos.com/v1: install the Prometheus Operator, or set spec.recording to None; until then every window is asked of the counters themselves");

    private final OwnedObjects objects;

    PrometheusRules(KubernetesClient client) {
        this.objects = new OwnedObjects(client, RuleManifest.KIND);
    }

    Standing write(ServiceSLO slo, GenericKubernetesResource wanted) {
        try {
            if (!objects.served()) {
                return NO_OPERATOR;
            }
            GenericKubernetesResource found = resource(slo).get();
            if (found != null && !OwnedObjects.ours(found, slo)) {
                return taken(slo);
            }
            if (found == null || !RuleManifest.holds(found, wanted)) {
                resource(slo).patch(Apply.AS_SIAGA, wanted);
            }
            return new Standing(
                    true,
                    "Written",
                    "the PrometheusRule %s is as it should be; if Prometheus doesn't load it, give it the labels of the Prometheus's ruleSelector by spec.recordingLabels"
                            .formatted(RuleManifest.name(slo)));
        } catch (KubernetesClientException e) {
            return failed(slo, e);
        }
    }

    /** Empty when there is none any more. */
    Optional<Standing> remove(ServiceSLO slo) {
        try {
            GenericKubernetesResource found = resource(slo).get();
            if (found != null && OwnedObjects.ours(found, slo)) {
                objects.delete(found);
            }
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(new Standing(
                    false,
                    "NotDeleted",
                    SloStatusFactory.bounded("the PrometheusRule %s isn't wanted any more and can't be deleted: %s"
                            .formatted(RuleManifest.name(slo), Refusal.words(e)))));
        }
    }

    private Standing failed(ServiceSLO slo, KubernetesClientException e) {
        if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
            objects.lookAgain();
            return NO_OPERATOR;
        }
        return new Standing(
                false,
                "NotWritten",
                SloStatusFactory.bounded("the PrometheusRule %s can't be written: %s"
                        .formatted(RuleManifest.name(slo), Refusal.words(e))));
    }

    private static Standing taken(ServiceSLO slo) {
        return new Standing(
                false,
                "NameTaken",
                "there is a PrometheusRule %s that isn't Siaga's: rename or delete it, or rename this ServiceSLO"
                        .formatted(RuleManifest.name(slo)));
    }

    private Resource<GenericKubernetesResource> resource(ServiceSLO slo) {
        return objects.named(slo.getMetadata().getNamespace(), RuleManifest.name(slo));
    }
}
