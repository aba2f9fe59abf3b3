package dev.siaga.adapter.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The patches that add the fencing agent, the launcher and the guard scripts to the Pods of Patroni. Each names its parts
 * in the Pod itself, so a Pod works both before and after it, and the patch can be taken back.
 *
 * @param image Siaga's own
 * @param operators the operator's namespace
 * @param endpoints whether Patroni's leader lock is an Endpoints object, and not a ConfigMap
 */
public record AgentPatch(String image, String operators, boolean endpoints, String scopeLabel) {
    private static final String VOLUME = AgentStatus.CONTAINER;

    /** Percona adds no volume for an init container, but each of its Pods has this one in memory. */
    private static final String PERCONA_VOLUME = "dshm";

    /** A strategic merge patch, for a StatefulSet whose Patroni runs in the container of this name. */
    public ObjectNode ofStatefulSet(String container) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode pod = patch.withObject("/spec/template/spec");
        pod.putArray("initContainers").add(agent(VOLUME));
        useLauncher(pod.putArray("containers").addObject().put("name", container), VOLUME);
        pod.putArray("volumes").add(named(VOLUME).<ObjectNode>setAll(AgentContainer.emptyDir()));
        return patch;
    }

    /** A JSON merge patch. It replaces lists, so it repeats what the resource has in them. Spilo passes on no variable to Patroni. */
    public ObjectNode ofZalando(JsonNode spec) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode changed = patch.putObject("spec");
        for (String list : List.of("initContainers", "additionalVolumes")) {
            spec.path(list).forEach(changed.putArray(list)::add);
        }
        put(changed, "initContainers", "name", agent(VOLUME));
        ObjectNode volume = mount(VOLUME);
        volume.putArray("targetContainers").add("postgres");
        put(changed, "additionalVolumes", "name", volume.set("volumeSource", AgentContainer.emptyDir()));
        return patch;
    }

    /** The same for a PerconaPGCluster. */
    public ObjectNode ofPercona(JsonNode spec) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ArrayNode sets = patch.withArray("/spec/instances");
        for (JsonNode before : spec.path("instances")) {
            ObjectNode set = before.deepCopy();
            put(set, "initContainers", "name", agent(PERCONA_VOLUME));
            useLauncher(set, PERCONA_VOLUME);
            sets.add(set);
        }
        return patch;
    }

    private ObjectNode agent(String volume) {
        List<String> options =
                List.of("--patroni-lock=" + (endpoints ? "endpoints" : "configmaps"), "--scope-label=" + scopeLabel);
        return AgentContainer.of(image, operators, options, scopeLabel, volume);
    }

    /** The variables hold also where Patroni isn't started by its name on the PATH. */
    private static void useLauncher(ObjectNode container, String volume) {
        put(container, "volumeMounts", "mountPath", mount(volume));
        variable(container, "POSTGRES", "postgres");
        variable(container, "PG_CTL", "pg_ctl");
        variable(container, "PG_REWIND", "guard-rewind.sh");
    }

    private static void variable(ObjectNode container, String program, String script) {
        put(
                container,
                "env",
                "name",
                named("PATRONI_POSTGRESQL_BIN_" + program).put("value", AgentContainer.LAUNCHER_PATH + "/" + script));
    }

    private static ObjectNode mount(String volume) {
        return named(volume).put("mountPath", AgentContainer.LAUNCHER_PATH).put("subPath", AgentContainer.PROGRAMS);
    }

    private static ObjectNode named(String name) {
        return JsonNodeFactory.instance.objectNode().put("name", name);
    }

    /** The item of an earlier patch goes, so that this also upgrades the agent. */
    private static void put(ObjectNode parent, String list, String key, ObjectNode item) {
        List<JsonNode> others = parent.path(list)
                .valueStream()
                .filter(one -> !one.path(key).equals(item.path(key)))
                .toList();
        parent.putArray(list).addAll(others).add(item);
    }
}
