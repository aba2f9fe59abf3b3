package dev.siaga.lab.tryout;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Secrets that a tree of settings names: in every field whose name ends with Secret stands either a name, or a
 * name and a key.
 */
record MadeUpSecrets(String namespace, String purpose, Map<String, Map<String, String>> texts) {
    private static final String TEXT = "made-up";
    /** What Siaga looks for in a Secret that is named without a key. */
    private static final Map<String, String> USUAL =
            Map.of("username", TEXT, "password", TEXT, "token", TEXT, "ca.crt", TEXT);

    private static final String GRANT = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: made-up-%1$s, namespace: %2$s}
            rules: [{apiGroups: [""], resources: [secrets], resourceNames: [%1$s], verbs: [get]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: made-up-%1$s, namespace: %2$s}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: made-up-%1$s}
            subjects: [{kind: ServiceAccount, name: siaga, namespace: siaga-system}]
            """;

    static MadeUpSecrets namedIn(JsonNode tree, String namespace, String purpose) {
        var secrets = new MadeUpSecrets(namespace, purpose, new TreeMap<>());
        secrets.find(tree);
        return secrets;
    }

    private void find(JsonNode tree) {
        tree.properties().forEach(field -> {
            var value = field.getValue();
            if (!field.getKey().endsWith("Secret")) {
                find(value);
            } else if (value.isTextual()) {
                of(value.asText()).putAll(USUAL);
            } else if (value.path("name").isTextual() && value.path("key").isTextual()) {
                of(value.path("name").asText())
                        .put(value.path("key").asText(), field.getKey().equals("botTokenSecret") ? "1:" + TEXT : TEXT);
            }
        });
        if (tree.isArray()) {
            tree.forEach(this::find);
        }
    }

    private Map<String, String> of(String secret) {
        return texts.computeIfAbsent(secret, _ -> new TreeMap<>());
    }

    /** With the right to read it. */
    void create(KubernetesClient client, String name) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(namespace)
                        .addToLabels("siaga.dev/for", purpose)
                        .endMetadata()
                        .withStringData(texts.get(name))
                        .build())
                .create();
        for (String part : GRANT.formatted(name, namespace).split("(?m)^---$")) {
            client.resource(part).createOr(there -> there.update());
        }
    }
}
