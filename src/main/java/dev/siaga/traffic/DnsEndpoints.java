package dev.siaga.traffic;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.estate.EstateKey;
import dev.siaga.operator.Apply;
import dev.siaga.operator.OwnedObjects;
import dev.siaga.operator.Refusal;
import dev.siaga.rules.traffic.DnsRecord;
import dev.siaga.rules.traffic.NameAnswer;
import dev.siaga.traffic.DnsManifest.Names;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Writes DNSEndpoints for ExternalDNS: only what differs, and nothing that isn't Siaga's. */
@Singleton
class DnsEndpoints {
    /** What became of one object. */
    sealed interface Outcome {
        /** It holds these; without any there is none. */
        record Holds(List<DnsRecord> records) implements Outcome {}

        record Failed(String reason, String message) implements Outcome {}
    }

    private final OwnedObjects objects;

    DnsEndpoints(KubernetesClient client) {
        this.objects = new OwnedObjects(client, DnsManifest.KIND);
    }

    /** Whether this cluster has the kind. */
    boolean served() {
        return objects.served();
    }

    /** Makes one object say these answers, or takes it away when they come to nothing. */
    Outcome write(FailoverPolicy policy, EstateKey estate, Names names, List<NameAnswer> answers, Duration ttl) {
        Resource<GenericKubernetesResource> resource = objects.named(estate.namespace(), names.of(estate));
        try {
            GenericKubernetesResource found = resource.get();
            if (found != null && !OwnedObjects.ours(found, policy)) {
                return answers.isEmpty() ? new Outcome.Holds(List.of()) : taken(names.of(estate));
            }
            List<DnsRecord> records =
                    answers.stream().flatMap(answer -> records(answer, found)).toList();
            if (records.isEmpty()) {
                if (found != null) {
                    objects.delete(found);
                }
                return new Outcome.Holds(records);
            }
            GenericKubernetesResource wanted = DnsManifest.of(policy, estate, names, records, ttl);
            if (found == null || !DnsManifest.holds(found, wanted)) {
                resource.patch(Apply.AS_SIAGA, wanted);
            }
            return new Outcome.Holds(records);
        } catch (KubernetesClientException e) {
            objects.lookAgain();
            return new Outcome.Failed(
                    "NotWritten",
                    "the DNSEndpoint %s can't be written: %s".formatted(names.of(estate), Refusal.words(e)));
        }
    }

    private static Stream<DnsRecord> records(NameAnswer answer, GenericKubernetesResource found) {
        return switch (answer) {
            case NameAnswer.Leads leads -> leads.records().stream();
            case NameAnswer.Stays stays ->
                found == null ? Stream.empty() : DnsManifest.records(found, stays.host()).stream();
            case NameAnswer.Missing _ -> Stream.empty();
        };
    }

    private static Outcome taken(String name) {
        return new Outcome.Failed(
                "NameTaken", "there is a DNSEndpoint %s that isn't Siaga's: rename or delete it".formatted(name));
    }
}
