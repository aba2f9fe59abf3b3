package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.api.Definitions;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.lab.Force;
import dev.siaga.lab.SingleCity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Deletions and patches arrive late at a real API server. */
class SameObjectIT {
    private static SingleCity city;
    private static KubernetesClient client;

    enum Kind {
        CLAIM(PersistentVolumeClaim.class, "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"),
        BUDGET(PodDisruptionBudget.class, "{minAvailable: 1}"),
        INCIDENT(
                Incident.class,
                "{title: Orders fail, severity: SEV2, declared: {by: siaga, at: '2026-11-20T12:00:00Z'}}");

        private final Class<? extends HasMetadata> type;
        private final String spec;

        Kind(Class<? extends HasMetadata> type, String spec) {
            this.type = type;
            this.spec = spec;
        }

        HasMetadata create(String name) {
            String text = "metadata: {name: %s, namespace: default}%nspec: %s".formatted(name, spec);
            return client.resource(client.getKubernetesSerialization().unmarshal(text, type))
                    .create();
        }
    }

    @BeforeAll
    static void install(@TempDir Path folder) throws IOException {
        city = SingleCity.start(folder);
        client = city.client();
        Definitions.install(client);
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @ParameterizedTest
    @EnumSource
    void the_next_one_of_that_name_is_neither_deleted_nor_changed(Kind kind) {
        var late = new SameObject<>(client, kind.create("replaced"));
        Force.delete(client.resource(late.seen()));
        HasMetadata next = kind.create("replaced");

        late.delete();
        assertFalse(late.merge(label("payments")));

        assertTrue(stays(next));
        assertEquals(Map.of(), client.resource(next).get().getMetadata().getLabels());
    }

    @ParameterizedTest
    @EnumSource
    void an_edit_saves_it_only_from_the_deletion_that_asks_for_none(Kind kind) {
        var same = new SameObject<>(client, kind.create("edited"));
        assertTrue(same.merge(label("payments")));

        same.deleteIfUnchanged();
        assertTrue(stays(same.seen()));

        same.delete();
        assertFalse(stays(same.seen()));
    }

    @Test
    void a_new_spec_takes_the_place_of_all_that_was_there_but_not_in_the_next_one() {
        var wanted =
                new PodDisruptionBudgetSpecBuilder().withNewMaxUnavailable(1).build();
        var same = new SameObject<>(client, Kind.BUDGET.create("repaired"));
        assertEquals(wanted, ((PodDisruptionBudget) same.replaceSpec(wanted).orElseThrow()).getSpec());

        Force.delete(client.resource(same.seen()));
        assertEquals(Optional.empty(), same.replaceSpec(wanted));

        HasMetadata next = Kind.BUDGET.create("repaired");
        assertEquals(Optional.empty(), same.replaceSpec(wanted));
        assertEquals(next, client.resource(next).get());
    }

    @Test
    void the_same_holds_for_a_kind_of_another_operator() throws IOException {
        Definitions.install(client, Path.of("src/test/resources/dns/dnsendpoint-crd.yaml"));
        var kind = new OwnedObjects.Kind("externaldns.k8s.io", "v1alpha1", "DNSEndpoint", "dnsendpoints");
        var objects = new OwnedObjects(client, kind);
        var names = objects.named("default", "names");
        var manifest = OwnedObjects.manifest(kind, Kind.INCIDENT.create("owner"), "names", Map.of(), Map.of());
        var first = names.patch(Apply.AS_SIAGA, manifest);

        objects.delete(first);
        assertNull(names.get());

        var next = names.patch(Apply.AS_SIAGA, manifest);
        objects.delete(first);
        assertEquals(next, names.get());
    }

    @Test
    void one_that_is_gone_is_no_refusal() {
        var same = new SameObject<>(client, Kind.INCIDENT.create("gone"));
        same.deleteIfUnchanged();
        assertNull(client.resource(same.seen()).get());

        same.delete();

        assertFalse(same.merge(label("payments")));
    }

    @Test
    void a_patch_that_is_invalid_for_another_reason_is_refused() {
        var same = new SameObject<>(client, Kind.INCIDENT.create("invalid"));

        var refusal = assertThrows(KubernetesClientException.class, () -> same.merge(label("no label has blanks")));

        assertTrue(refusal.getMessage().contains("metadata.labels"), refusal.getMessage());
    }

    private static boolean stays(HasMetadata object) {
        return Optional.ofNullable(client.resource(object).get())
                .filter(now -> !now.isMarkedForDeletion())
                .isPresent();
    }

    private static ObjectNode label(String team) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").putObject("labels").put("team", team);
        return patch;
    }
}
