package dev.siaga.lab.estate;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.lab.JavaProgram;
import dev.siaga.lab.OperatorJar;
import dev.siaga.lab.OperatorProgram;
import dev.siaga.lab.Tools;
import dev.siaga.lab.maker.Maker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which local programs the image names in the manifests stand for. */
public final class LabImages {
    private static final Path PATRONI = Path.of("src/test/resources/lab/images/patroni/entrypoint");

    /** Where the kubelet's own steps find their programs, before an image's own run. */
    public static final String SYSTEM = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private LabImages() {}

    /** Writes the lab's image file into the run folder and returns its path. */
    public static Path write(Path runFolder) throws IOException {
        return write(runFolder, Maker.MANIFESTS);
    }

    /** The same with the images of whoever makes the databases. */
    public static Path write(Path runFolder, Maker maker) throws IOException {
        var images = new TreeMap<String, Object>(maker.images());
        images.putAll(ofEveryLab());
        Files.createDirectories(runFolder);
        var file = runFolder.resolve("images.json");
        new ObjectMapper().writerWithDefaultPrettyPrinter().writeValue(file.toFile(), images);
        return file.toAbsolutePath();
    }

    private static Map<String, Object> ofEveryLab() throws IOException {
        return Map.of(
                "ghcr.io/your-organisation/patroni",
                Map.of("env", Map.of("PATH", patroniPath(), "HOME", "/tmp")),
                "ghcr.io/siaga-dev/lab-patroni",
                Map.of(
                        "entrypoint", List.of(absolute(PATRONI)),
                        "user", "root",
                        "env",
                                Map.of(
                                        "SIAGA_PATRONI",
                                        Tools.installed().patroni().toString())),
                "ghcr.io/siaga-dev/siaga",
                Map.of("entrypoint", operator(), "user", operatorsUser(), "folders", operatorsFolders()),
                "ghcr.io/siaga-dev/lab-api",
                Map.of("entrypoint", List.of(Tools.installed().api().toString())),
                "ghcr.io/siaga-dev/lab-load",
                Map.of("entrypoint", List.of(Tools.installed().api().toString(), "customers")),
                "ghcr.io/siaga-dev/lab-inbox",
                Map.of("entrypoint", JavaProgram.words("dev.siaga.lab.service.InboxMain", "48m")),
                "quay.io/prometheus/prometheus",
                Map.of("entrypoint", List.of("prometheus"), "user", "nobody"),
                "quay.io/prometheus/alertmanager",
                Map.of("entrypoint", List.of("prometheus-alertmanager"), "user", "nobody"),
                // What config/quorum runs. The machine outlives the lab: nothing has to wait for its disk.
                "gcr.io/etcd-development/etcd",
                Map.of(
                        "env",
                        Map.of(
                                "PATH",
                                Tools.installed().controlPlane() + ":" + SYSTEM,
                                "ETCD_UNSAFE_NO_FSYNC",
                                "true")),
                "docker.io/library/busybox",
                Map.of());
    }

    /** What an image with Patroni and PostgreSQL has. */
    private static String patroniPath() {
        return Tools.installed().patroni() + "/bin:/usr/lib/postgresql/15/bin:" + SYSTEM;
    }

    private static List<String> operator() {

        return OperatorProgram.chosen()
                .command(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), List.of("-Xmx128m"));
    }

    /** Its Pod has a volume at /tmp, which would hide a source tree that lies there. */
    private static Map<String, String> operatorsFolders() {
        var program = OperatorProgram.chosen().executable().orElse(OperatorJar.CACHE);
        var folder = program.getParent().toString();
        return Map.of(folder, folder);
    }

    /** As in its manifest, nobody in particular; but root where this source tree lies in a folder that only root may enter. */
    private static String operatorsUser() throws IOException {
        for (var folder = Tools.repository(); folder != null; folder = folder.getParent()) {
            if (!Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                return "0";
            }
        }
        return "65532";
    }

    private static String absolute(Path path) {
        return Tools.repository().resolve(path).toString();
    }
}
