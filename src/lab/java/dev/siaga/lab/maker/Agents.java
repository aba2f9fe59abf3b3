package dev.siaga.lab.maker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.siaga.adapter.agent.AgentPatch;
import dev.siaga.lab.Release;
import java.io.IOException;
import java.util.function.Function;

/** Puts the patches of {@code kubectl siaga init --cluster-patch} into manifests, as a user of GitOps does. */
final class Agents {
    private Agents() {}

    static AgentPatch patch(boolean endpoints, String scopeLabel) {
        return new AgentPatch(Release.THIS.image(), "siaga-system", endpoints, scopeLabel);
    }

    /** The documents, with the patch merged into the one of this kind. */
    static String patched(String documents, String kind, Function<JsonNode, ObjectNode> patch) throws IOException {
        var yaml = new YAMLMapper();
        var text = new StringBuilder();
        for (ObjectNode document : yaml.readerFor(ObjectNode.class)
                .<ObjectNode>readValues(documents)
                .readAll()) {
            if (document.path("kind").asText().equals(kind)) {
                document.withObject("/spec")
                        .setAll(patch.apply(document.path("spec")).withObject("/spec"));
            }
            text.append(yaml.writeValueAsString(document));
        }
        return text.toString();
    }
}
