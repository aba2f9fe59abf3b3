package dev.siaga.cli.imports;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a file of service levels becomes.
 *
 * @param manifests ServiceSLOs, as they are applied
 * @param lost what has no counterpart, a line for each
 * @param complete whether every service level became a ServiceSLO, whatever was lost of it
 */
public record ImportedLevels(List<Map<String, Object>> manifests, List<String> lost, boolean complete) {
    private static final String KNOWN =
            "OpenSLO (apiVersion: openslo/v1), Sloth (version: prometheus/v1, or kind: PrometheusServiceLevel) and Pyrra (kind: ServiceLevelObjective)";

    /** What a reader leaves behind: manifests, and lines about what has no counterpart. */
    static final class Harvest {
        /** More don't fit into the plugin's heap. */
        private static final int MOST = 10_000;

        private final List<Map<String, Object>> manifests = new ArrayList<>();
        private final Set<String> lost = new LinkedHashSet<>();
        private final Set<String> names = new HashSet<>();
        private int refusals;

        /** Of two with one name, kubectl would apply the second over the first. */
        void level(LevelDraft draft) {
            if (manifests.size() == MOST) {
                throw new IllegalArgumentException(
                        "it gives more than %d ServiceSLOs: import it in parts".formatted(MOST));
            }
            if (draft.refusal().isPresent()) {
                refused(draft.origin(), draft.refusal().get());
            } else if (names.add(draft.identity())) {
                manifests.add(draft.manifest());
                lost.addAll(draft.lost());
                draft.companion().ifPresent(this::level);
            } else {
                refused(
                        draft.origin(),
                        "an earlier one is called %s too: rename one of them".formatted(draft.identity()));
            }
        }

        void lost(String path, String why) {
            lost.add(path + ": " + why);
        }

        /** Whom others let a service level call, if it says so there. */
        void alerting(Part part, String name) {
            if (part.has(name)) {
                lost(
                        part.path(name),
                        "names, labels and targets of alerts are lost: the ConfigMap siaga-notifications says who is called for each severity");
            }
        }

        /** A document that defines no service level. */
        void skipped(Part document, String why) {
            String title = document.at("kind").orElse("a document") + " " + document.path();
            lost("line " + document.line(), "%s is skipped: %s".formatted(title.strip(), why));
        }

        /** A whole service level that can't be one of Siaga's. */
        void refused(String path, String why) {
            lost(path, "not imported: " + why);
            refusals++;
        }

        int refusals() {
            return refusals;
        }
    }

    /**
     * @param prometheus where this city's Prometheus answers
     * @throws IllegalArgumentException when the text holds no service level of a known kind, or is beyond a limit
     */
    public static ImportedLevels of(String yaml, String prometheus) {
        var harvest = new Harvest();
        List<Part> documents = new ArrayList<>();
        YamlDocuments.of(yaml).forEach(document -> collect(document.value(), document.line(), documents, harvest));
        var openSlo = new OpenSloReader(documents, harvest, prometheus);
        List<Part> read = new ArrayList<>();
        for (Part document : documents) {
            boolean used = switch (Source.of(document)) {
                case OPEN_SLO -> openSlo.read(document);
                case SLOTH -> SlothReader.read(document, harvest, prometheus);
                case PYRRA -> {
                    PyrraReader.read(document, harvest, prometheus);
                    yield true;
                }
                case OTHER -> {
                    harvest.skipped(document, "it isn't a service level of OpenSLO, Sloth or Pyrra");
                    yield false;
                }
            };
            if (used) {
                read.add(document);
            }
        }
        if (harvest.manifests.isEmpty() && harvest.refusals == 0) {
            throw new IllegalArgumentException("there is no service level in it: known are " + KNOWN);
        }
        for (Part document : read) {
            harvest.lost.addAll(document.replaced());
            document.leftovers().forEach(path -> harvest.lost(path, "has no counterpart"));
        }
        return new ImportedLevels(List.copyOf(harvest.manifests), List.copyOf(harvest.lost), harvest.refusals == 0);
    }

    /** kubectl prints several objects as the items of a List, and OpenSLO's tools as a plain list. */
    private static void collect(Object value, int line, List<Part> documents, Harvest harvest) {
        switch (value) {
            case null -> {}
            case List<?> list -> list.forEach(item -> collect(item, line, documents, harvest));
            case Mapping list
            when list.fields().get("items") instanceof List<?> items -> collect(items, list.line(), documents, harvest);
            case Mapping object -> documents.add(Part.document(object));
            default -> harvest.lost("line " + line, "a text is skipped: it isn't an object");
        }
    }
}
