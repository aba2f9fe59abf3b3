package dev.siaga.cli.imports;

/** The tool that a document was written for. */
enum Source {
    OPEN_SLO,
    SLOTH,
    PYRRA,
    OTHER;

    static Source of(Part document) {
        String version =
                document.at("apiVersion").or(() -> document.at("version")).orElse("");
        return switch (version.contains("/") ? version.substring(0, version.indexOf('/')) : "") {
            case "openslo", "openslo.com" -> OPEN_SLO;
            case "prometheus", "sloth.slok.dev" -> SLOTH;
            case "pyrra.dev" -> PYRRA;
            case "" -> withoutGroup(document);
            default -> OTHER;
        };
    }

    /** Pyrra checks neither the apiVersion nor the kind of a file, so programs that write such files leave them out. */
    private static Source withoutGroup(Part document) {
        return switch (document.at("kind").orElse("")) {
            case "PrometheusServiceLevel" -> SLOTH;
            case "ServiceLevelObjective" -> PYRRA;
            case "" ->
                document.at("spec", "target").isPresent()
                                && document.at("spec", "window").isPresent()
                        ? PYRRA
                        : OTHER;
            default -> OTHER;
        };
    }
}
