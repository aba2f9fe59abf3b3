package dev.siaga.adapter.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.File;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentPatchTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final AgentPatch PATCH = new AgentPatch("example.org/siaga:1", "siaga-system", false, "version");
    private static final AgentPatch LATER = new AgentPatch("example.org/siaga:2", "siaga-system", false, "version");

    @ParameterizedTest
    @ValueSource(strings = {"/initContainers", "/volumes", "/containers/0/env", "/containers/0/volumeMounts"})
    void the_sample_has_what_the_patch_adds(String list) throws IOException {
        JsonNode sample = YAML.readTree(new File("config/samples/complete/base/database/members/statefulset.yaml"))
                .at("/spec/template/spec");
        String image = sample.at("/initContainers/0/image").asText();
        JsonNode patch = new AgentPatch(image, "siaga-system", true, "cluster-name")
                .ofStatefulSet("patroni")
                .at("/spec/template/spec");

        List<JsonNode> added = patch.at(list).valueStream().toList();
        assertFalse(added.isEmpty());
        assertEquals(
                added, sample.at(list).valueStream().filter(added::contains).toList());
    }

    @Test
    void for_zalando_it_keeps_the_users_own_items_and_replaces_an_earlier_agent() throws IOException {
        JsonNode own = YAML.readTree("{initContainers: [{name: a}, {name: b}], additionalVolumes: [{name: c}]}");

        JsonNode spec = LATER.ofZalando(PATCH.ofZalando(own).path("spec")).path("spec");

        assertEquals(List.of("a", "b", "siaga-agent"), names(spec.path("initContainers")));
        assertEquals(List.of("c", "siaga-agent"), names(spec.path("additionalVolumes")));
        assertEquals(LATER.image(), spec.at("/initContainers/2/image").asText());
    }

    @Test
    void for_percona_it_patches_every_set_of_instances_and_keeps_their_fields() throws IOException {
        JsonNode own = YAML.readTree(
                "{instances: [{name: a, replicas: 3, volumeMounts: [{name: c, mountPath: /c}]}, {name: b}]}");

        JsonNode spec = LATER.ofPercona(PATCH.ofPercona(own).path("spec")).path("spec");

        assertEquals(LATER.ofPercona(own).path("spec"), spec);
        assertEquals(3, spec.at("/instances/0/replicas").asInt());
        assertEquals(List.of("c", "dshm"), names(spec.at("/instances/0/volumeMounts")));
        assertEquals(List.of("siaga-agent"), names(spec.at("/instances/1/initContainers")));
    }

    private static List<String> names(JsonNode list) {
        return list.valueStream().map(item -> item.path("name").asText()).toList();
    }
}
