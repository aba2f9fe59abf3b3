package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.agent.GuardReport;
import dev.siaga.operator.Purpose;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the operator needs in the estate's namespace of one city: its rights, the guard scripts, and Secrets that say what they are for. */
record AdoptGrants(Site site, Waiting waiting) {
    private static final ObjectKind ROLE = ObjectKind.of(Role.class);
    private static final ObjectKind BINDING = ObjectKind.of(RoleBinding.class);
    private static final ObjectKind CONFIG_MAP = ObjectKind.of(ConfigMap.class);

    /** @param own the CityCluster of this city */
    List<Change> changes(DraftedObjects draft, JsonNode own) {
        Stream<String> ofPatroni = Stream.of("credentialsSecret", "caSecret", "postgresSecret")
                .flatMap(field ->
                        Stream.ofNullable(own.at("/spec/patroni/" + field).textValue()));
        Stream<String> ofPoolers = own.at("/spec/poolers").findValuesAsText("credentialsSecret").stream();
        return Stream.of(
                        objects(draft, ROLE).map(role -> kept(ROLE, role, stored -> widened(role, stored))),
                        objects(draft, BINDING).map(binding -> kept(BINDING, binding, _ -> Optional.empty())),
                        objects(draft, CONFIG_MAP)
                                .map(guards -> kept(CONFIG_MAP, guards, stored -> upgraded(guards, stored))),
                        ofPatroni.distinct().map(secret -> labelled(secret, Purpose.PATRONI)),
                        ofPoolers.distinct().map(secret -> labelled(secret, Purpose.POOLER)))
                .flatMap(Function.identity())
                .flatMap(Optional::stream)
                .toList();
    }

    private static Stream<JsonNode> objects(DraftedObjects draft, ObjectKind kind) {
        return draft.of(kind).stream().map(DraftedObjects.Drafted::object);
    }

    private Optional<Change> kept(ObjectKind kind, JsonNode wanted, Function<JsonNode, Optional<Change>> ifStored) {
        return kind.find(site.cluster(), ObjectKind.nameOf(wanted))
                .map(ifStored)
                .orElseGet(() ->
                        change("create the " + DraftedObjects.title(wanted), () -> kind.apply(site.cluster(), wanted)));
    }

    /** An apply would replace all rules, and the Role's owner may have granted more Secrets. */
    private Optional<Change> widened(JsonNode wanted, JsonNode stored) {
        List<JsonNode> granted = secrets(stored).toList();
        if (secrets(wanted).allMatch(granted::contains)) {
            return Optional.empty();
        }
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ArrayNode rules = patch.putArray("rules");
        stored.path("rules").forEach(rules::add);
        wanted.path("rules").forEach(rules::add);
        return change(
                "add the Secrets %s to the %s".formatted(secrets(wanted).toList(), DraftedObjects.title(wanted)),
                () -> ROLE.patch(site.cluster(), ObjectKind.nameOf(wanted), PatchType.JSON_MERGE, patch));
    }

    private static Stream<JsonNode> secrets(JsonNode role) {
        return role.path("rules").findValues("resourceNames").stream().flatMap(JsonNode::valueStream);
    }

    /** An older plugin doesn't replace the scripts that a newer operator relies on. */
    private Optional<Change> upgraded(JsonNode wanted, JsonNode stored) {
        boolean newer = stored.at("/metadata/labels").path(GuardReport.GUARDS).asInt() > GuardReport.VERSION;
        return newer || stored.path("data").equals(wanted.path("data"))
                ? Optional.empty()
                : change("upgrade the " + DraftedObjects.title(wanted), () -> CONFIG_MAP.apply(site.cluster(), wanted));
    }

    /** A Secret that is missing is left to doctor. One that its owner has meant for something else stays theirs. */
    private Optional<Change> labelled(String name, Purpose purpose) {
        Cluster cluster = site.cluster();
        Optional<Secret> secret = cluster.find(Secret.class, name);
        Optional<List<String>> said = secret.flatMap(Purpose::said);
        if (said.filter(words -> !words.contains(purpose.word())).isPresent()) {
            String words = String.join(".", said.get());
            throw new Problem("in %s, the Secret %s is only for %s. If Siaga may read it, run there: %s"
                    .formatted(
                            site.city(),
                            name,
                            words,
                            Purpose.command(cluster.namespace(), name, words + "." + purpose.word())));
        }
        String patch = cluster.client()
                .getKubernetesSerialization()
                .asJson(Map.of("metadata", Map.of("labels", Map.of(Purpose.LABEL, purpose.word()))));
        return secret.filter(_ -> said.isEmpty())
                .flatMap(unlabelled -> change(
                        "label the Secret %s with %s=%s".formatted(name, Purpose.LABEL, purpose.word()),
                        () -> cluster.patch(unlabelled, patch)));
    }

    private Optional<Change> change(String what, Runnable write) {
        return Optional.of(Change.write(site, what, waiting, write));
    }
}
