package dev.siaga.cli.imports;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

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
        private final List<Map<String, Object>> manifests = new ArrayList<>();
        private final List<String> lost = new ArrayList<>();
        private final Set<String> names = new HashSet<>();
        private boolean complete = true;

        /** Of two with one name, kubectl would apply the second over the first. */
        void level(LevelDraft draft) {
            draft.droppedLabels()
                    .forEach(label -> lost(
                            draft.origin() + " metadata.labels." + label, "Kubernetes doesn't accept it as a label"));
            if (draft.refusal().isPresent()) {
                refused(draft.origin(), draft.refusal().get());
            } else if (names.add(draft.identity())) {
                manifests.add(draft.manifest());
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
                        "who is called follows from the severity: name them in the ConfigMap siaga-notifications; the usual tiers hold");
            }
        }

        void disabled(String path) {
            lost(
                    path,
                    "this alert was disabled, but the usual tiers open incidents and call people: to prevent that, write tiers with severity: Report");
        }

        /** A whole service level that can't be one of Siaga's. */
        void refused(String path, String why) {
            lost(path, "not imported: " + why);
            complete = false;
        }
    }

    /**
     * @param prometheus where this city's Prometheus answers
     * @throws IllegalArgumentException when the text holds no service level of a known kind
     */
    public static ImportedLevels of(String yaml, String prometheus) {
        var harvest = new Harvest();
        List<Part> documents = documents(yaml);
        var openSlo = new OpenSloReader(documents, harvest, prometheus);
        for (Part document : documents) {
            String version = document.text("apiVersion")
                    .or(() -> document.text("version"))
                    .orElse("");
            String kind = document.text("kind").orElse("");
            switch (version.replaceAll("/.*", "")) {
                case "openslo" -> openSlo.read(document, version, kind);
                case "prometheus", "sloth.slok.dev" -> SlothReader.read(document, harvest, prometheus);
                case "pyrra.dev" -> PyrraReader.read(document, harvest, prometheus);
                default ->
                    throw new IllegalArgumentException("%s is none of %s"
                            .formatted(
                                    version.isEmpty() ? "a document without apiVersion" : version + " " + kind, KNOWN));
            }
        }
        documents.stream()
                .flatMap(document -> document.leftovers().stream())
                .forEach(path -> harvest.lost(path, "has no counterpart"));
        return new ImportedLevels(
                List.copyOf(harvest.manifests), harvest.lost.stream().distinct().toList(), harvest.complete);
    }

    private static List<Part> documents(String yaml) {
        var documents = new ArrayList<Part>();
        for (Object document : new Load(LoadSettings.builder().build()).loadAllFromString(yaml)) {
            if (document instanceof Map<?, ?> map) {
                Part part = Part.document(map);
                List<Part> items = part.parts("items");
                if (items.isEmpty()) {
                    documents.add(part);
                } else {
                    documents.addAll(items);
                }
            } else if (document != null) {
                throw new IllegalArgumentException("a document is no object but: " + shortened(document.toString()));
            }
        }
        if (documents.isEmpty()) {
            throw new IllegalArgumentException("there is no service level in it: known are " + KNOWN);
        }
        return documents;
    }

    private static String shortened(String text) {
        return Arrays.stream(text.split("\\s+")).limit(8).collect(Collectors.joining(" "));
    }
}
