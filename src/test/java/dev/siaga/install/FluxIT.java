package dev.siaga.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.Flux;
import dev.siaga.lab.Kubectl;
import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What docs/gitops.md says of Flux, with its real controllers, one API server and the shipped fence. No database's operator runs. */
@Tag("slow")
class FluxIT {
    private static final String STANDBY = "replica: {primary: jakarta, source: jakarta}";
    private static final String PRIMARY = "replica: {primary: db, source: db}";
    private static final String WITHOUT_IGNORE = "{\"spec\": {\"ignore\": null}}";
    private static final String FOLLOW_SURABAYA =
            "{\"spec\": {\"replica\": {\"primary\": \"surabaya\", \"source\": \"surabaya\"}}}";

    /** Server-side apply merges objects field by field, here as with CloudNativePG's own schema, which is a megabyte. */
    private static final String CLUSTERS = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: clusters.postgresql.cnpg.io}
            spec:
              group: postgresql.cnpg.io
              scope: Namespaced
              names: {kind: Cluster, plural: clusters}
              versions:
                - name: v1
                  served: true
                  storage: true
                  schema:
                    openAPIV3Schema:
                      type: object
                      properties:
                        spec:
                          type: object
                          properties:
                            instances: {type: integer}
                            replica: {type: object, properties: {primary: {type: string}, source: {type: string}}}
            """;

    private static final String FENCE = """
            apiVersion: coordination.k8s.io/v1
            kind: Lease
            metadata: {name: permit, namespace: %1$s, annotations: {siaga.dev/role: standby}}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: %1$s}
            spec:
              policyName: siaga-cloudnativepg
              validationActions: [Deny]
              paramRef: {name: permit, namespace: %1$s, parameterNotFoundAction: Deny}
              matchResources:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
                resourceRules: [{apiGroups: [postgresql.cnpg.io], apiVersions: ["*"], operations: [UPDATE], resources: [clusters]}]
            """;

    private static SingleCity city;
    private static Flux flux;

    @BeforeAll
    static void up(@TempDir Path folder) throws IOException {
        city = SingleCity.start(Files.createDirectory(folder.resolve("city")));
        city.client().resource(CLUSTERS).create();
        city.applyManifests("config/components/cloudnativepg/admission.yaml");
        flux = Flux.start(city.client(), city.kubeconfig(), folder.resolve("flux"), city.logs());
        flux.connect(City.JAKARTA, city.kubeconfig());
    }

    @AfterAll
    static void down() {
        if (flux != null) {
            flux.close();
        }
        city.close();
    }

    @Test
    void flux_promotes_a_standby_whose_role_was_set_with_kubectl() {
        install("patched", "", "instances: 2");
        flux.change("patched", WITHOUT_IGNORE);
        patch("patched", "kubectl-patch", FOLLOW_SURABAYA);

        assertTrue(flux.reconcile("patched").ready());

        assertEquals("", field("patched", "replica"));
    }

    @Test
    void it_keeps_a_field_of_the_manager_that_the_manual_names() {
        install("kept", "", "instances: 2");
        patch("kept", "flux-client-side-apply", FOLLOW_SURABAYA);

        assertTrue(commit("kept", "", "instances: 3").ready());

        assertEquals("surabaya", field("kept", "replica.source"));
    }

    @Test
    void it_promotes_a_standby_whose_role_is_taken_out_of_git_although_it_is_ignored() {
        install("removed", "", STANDBY);

        assertTrue(commit("removed", "", "instances: 3").ready());

        assertEquals("", field("removed", "replica"));
    }

    @Test
    void an_old_primary_stays_a_standby_and_its_kustomization_stays_ready() {
        install("ignored", "", PRIMARY);
        patch("ignored", "siaga", FOLLOW_SURABAYA);
        fence("ignored");

        Flux.Outcome outcome = commit("ignored", "", PRIMARY + ", instances: 3");

        assertTrue(outcome.ready(), outcome.message());
        assertEquals("3", field("ignored", "instances"));
        assertEquals("surabaya", field("ignored", "replica.primary"));
    }

    @Test
    void without_ignore_the_fence_refuses_a_promotion_and_an_earlier_source() {
        install("refused", "", STANDBY);
        fence("refused");
        patch("refused", "siaga", FOLLOW_SURABAYA);
        flux.change("refused", WITHOUT_IGNORE);

        assertRefused(flux.reconcile("refused"), "Siaga chooses the source");
        assertRefused(commit("refused", "", PRIMARY), "must stay a replica cluster");
        assertEquals("surabaya", field("refused", "replica.source"));
    }

    @Test
    void a_flux_without_ignore_can_create_the_cluster_once() {
        String once = "kustomize.toolkit.fluxcd.io/ssa: IfNotPresent";
        install("once", once, STANDBY);
        flux.change("once", WITHOUT_IGNORE);
        patch("once", "siaga", FOLLOW_SURABAYA);

        assertTrue(flux.reconcile("once").ready());

        assertEquals("surabaya", field("once", "replica.source"));
    }

    private static void assertRefused(Flux.Outcome outcome, String reason) {
        assertFalse(outcome.ready());
        assertTrue(outcome.message().contains(reason), outcome.message());
    }

    private static void install(String name, String annotations, String spec) {
        city.kubectl().require("create", "namespace", name);
        push(name, annotations, spec);
        flux.add(name, City.JAKARTA, settings -> settings.put("wait", false));
        flux.awaitReady(name);
    }

    private static Flux.Outcome commit(String name, String annotations, String spec) {
        push(name, annotations, spec);
        return flux.reconcile(name);
    }

    private static void push(String name, String annotations, String spec) {
        flux.git().write(name, "cluster.yaml", """
                apiVersion: postgresql.cnpg.io/v1
                kind: Cluster
                metadata: {name: db, namespace: %s, annotations: {%s}}
                spec: {%s}
                """.formatted(name, annotations, spec));
        flux.push("Change " + name);
    }

    /** Waits until the API server judges by the new binding: it then refuses to remove the agent. */
    private static void fence(String name) {
        city.client().resourceList(FENCE.formatted(name)).create();
        String agent = "{\"metadata\": {\"annotations\": {\"cnpg.io/podPatch\": %s}}}";
        Patience.until("the fence", Duration.ofSeconds(30), () -> {
            tryPatch(name, "siaga", agent.formatted("\"siaga-agent\""));
            return tryPatch(name, "siaga", agent.formatted("null")).output().contains("nothing stops an old primary");
        });
    }

    private static void patch(String name, String manager, String patch) {
        var answer = tryPatch(name, manager, patch);
        assertTrue(answer.succeeded(), answer.output());
    }

    private static Kubectl.Answer tryPatch(String name, String manager, String patch) {
        return city.kubectl()
                .run("-n", name, "patch", "cluster/db", "--type=merge", "--field-manager=" + manager, "-p", patch);
    }

    private static String field(String name, String path) {
        return city.kubectl()
                .run("-n", name, "get", "cluster/db", "--output=jsonpath={.spec.%s}".formatted(path))
                .output();
    }
}
