package dev.siaga.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.cli.Cluster;
import dev.siaga.cli.Concurrently;
import dev.siaga.cli.ObjectKind;
import dev.siaga.cli.Problem;
import dev.siaga.cli.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Applies manifests on the server's side, and tells only of those that weren't so already. */
final class Applier {
    private static final int MOST_NAMED = 5;

    private final Session session;
    private final boolean dryRun;
    private boolean changedAny;

    Applier(Session session, boolean dryRun) {
        this.session = session;
        this.dryRun = dryRun;
    }

    boolean changedAny() {
        return changedAny;
    }

    /** Each estate has objects among them, so they are compared concurrently. They are written in their order. */
    void apply(Site site, List<ObjectNode> objects) {
        List<Optional<String>> verbs =
                Concurrently.map(objects, object -> asking(site, object, cluster -> verb(cluster, object)));
        Map<String, List<String>> byVerb = new TreeMap<>();
        for (int each = 0; each < objects.size(); each++) {
            ObjectNode object = objects.get(each);
            verbs.get(each).ifPresent(verb -> {
                if (!dryRun) {
                    asking(site, object, cluster -> ObjectKind.of(object).apply(cluster, object));
                }
                byVerb.computeIfAbsent(verb, _ -> new ArrayList<>()).add(title(object));
            });
        }
        changedAny |= !byVerb.isEmpty();
        byVerb.forEach((verb, all) -> {
            if (dryRun) {
                all.forEach(what -> session.say("  %s: would %s %s", site, verb, what));
            } else {
                session.say(
                        "  %s: %sd %s",
                        site, verb, all.size() > MOST_NAMED ? all.size() + " objects" : String.join(", ", all));
            }
        });
    }

    private static <R> R asking(Site site, ObjectNode object, Function<Cluster, R> request) {
        try {
            return request.apply(
                    site.cluster().in(object.at("/metadata/namespace").asText()));
        } catch (Problem e) {
            throw new Problem("%s can't be applied in %s: %s".formatted(title(object), site, e.getMessage()));
        }
    }

    private static String title(ObjectNode object) {
        return object.path("kind").asText() + " " + ObjectKind.nameOf(object);
    }

    /** Empty if the object is so already. */
    private static Optional<String> verb(Cluster cluster, ObjectNode object) {
        ObjectKind kind = ObjectKind.of(object);
        Optional<JsonNode> before = kind.find(cluster, ObjectKind.nameOf(object));
        // An apply that changes nothing may still write the object, so an existing one is tried first.
        if (before.isPresent() && content(before.get()).equals(content(kind.tryApply(cluster, object)))) {
            return Optional.empty();
        }
        return Optional.of(before.isEmpty() ? "create" : "change");
    }

    /** Without what controllers write meanwhile. */
    private static ObjectNode content(JsonNode object) {
        ObjectNode content = object.<ObjectNode>deepCopy().without("status");
        content.withObject("/metadata").retain("labels", "annotations");
        return content;
    }
}
