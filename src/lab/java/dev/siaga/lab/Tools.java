package dev.siaga.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Where the programs are that the lab runs. {@code tools/install} puts them there and says where. */
public record Tools(Path controlPlane, Path node, Path postgres, Path patroni, Path apiFolder) {

    /** Asks {@code tools/install}, which installs only what is missing. */
    public static Tools installed() {
        var folders = folders();
        return new Tools(
                folders.get("SIAGA_CONTROLPLANE"),
                folders.get("SIAGA_NODE"),
                folders.get("SIAGA_POSTGRES").resolve("bin"),
                folders.get("SIAGA_PATRONI"),
                folders.get("SIAGA_API"));
    }

    /** The programs of one version of PostgreSQL, such as {@code 17}. */
    public static Path postgres(String version) {
        return folders("postgresql-" + version).get("SIAGA_POSTGRES").resolve("bin");
    }

    /** Another Patroni than the one of the lab, such as {@code 4.0.11}. */
    public static Path patroni(String version) {
        return folders("patroni-" + version).get("SIAGA_PATRONI");
    }

    /** kwok, which only the benchmark of many estates needs, and which {@code tools/install} builds when asked for it. */
    public static Path kwok() {
        return folders("kwok").get("SIAGA_KWOK").resolve("kwok");
    }

    /** The folder of helm, operator-verify, krew and actionlint, which {@code tools/install} builds when asked for them. */
    public static Path packaging() {
        return folders("packaging").get("SIAGA_PACKAGING");
    }

    /** Jaeger, all of it in one program, which {@code tools/install} builds when asked for it. */
    public static Path jaeger() {
        return folders("tracing").get("SIAGA_TRACING").resolve("all-in-one");
    }

    /** The folder with the jars of the Debezium engine. */
    public static Path debezium() {
        return folders("debezium").get("SIAGA_DEBEZIUM");
    }

    /** Holds manifests against policies; {@code tools/install} builds it when asked for it. */
    public static Path conftest() {
        return folders("conftest").get("SIAGA_CONFTEST").resolve("conftest");
    }

    /** The folder of cert-manager's definitions. */
    public static Path certManager() {
        return folders("cert-manager").get("SIAGA_CERT_MANAGER");
    }

    /** A folder with the definitions of Percona's and Crunchy's clusters. */
    public static Path percona() {
        return folders("percona").get("SIAGA_PERCONA");
    }

    /** Zalando's postgres-operator, as {@code cmd}, and its {@code manifests}; {@code tools/install} builds it when asked for it. */
    public static Path zalando() {
        return folders("zalando").get("SIAGA_ZALANDO");
    }

    /** Percona's operator, and its manifests in {@code deploy}; {@code tools/install} builds it when asked for it. */
    public static Path perconaOperator() {
        return folders("percona-operator").get("SIAGA_PERCONA_OPERATOR");
    }

    /** The folder of Flux's source-controller and kustomize-controller, with their CRDs in {@code config/crd/bases}. */
    static Path flux() {
        return folders("flux").get("SIAGA_FLUX");
    }

    private static Map<String, Path> folders(String... more) {
        return variables(List.of(more)).entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, variable -> Path.of(variable.getValue())));
    }

    /** What {@code tools/install} prints when it has these arguments. */
    public static Map<String, String> variables(List<String> more) {
        return Command.run(CityProcesses.join(
                        List.of(repository().resolve("tools/install").toString()), more))
                .lines()
                .filter(line -> line.startsWith("SIAGA_"))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** The root of the source tree, from any folder below it. */
    public static Path repository() {
        var folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve("tools/install"))) {
            folder = folder.getParent();
            if (folder == null) {
                throw new IllegalStateException("not inside Siaga's source tree: no folder above holds tools/install");
            }
        }
        return folder;
    }

    public Path kubectl() {
        return controlPlane.resolve("kubectl");
    }

    /** The service that the lab's cities offer, as a program. */
    public Path api() {
        return apiFolder.resolve("api");
    }

    String program(String name) {
        return controlPlane.resolve(name).toString();
    }
}
