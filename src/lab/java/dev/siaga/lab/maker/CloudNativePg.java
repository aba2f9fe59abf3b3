package dev.siaga.lab.maker;

import dev.siaga.adapter.agent.AgentSidecar;
import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.City;
import dev.siaga.lab.Credentials;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Release;
import dev.siaga.lab.Template;
import dev.siaga.lab.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** CloudNativePG: the real operator runs in each city. One authority signs the certificates of all cities. */
public final class CloudNativePg implements Maker {
    static final String MANIFESTS = "src/test/resources/lab/maker/cloudnativepg/";
    private static final Template OPERATOR = Template.read(MANIFESTS + "operator.yaml");
    private static final Template CLUSTER = Template.read(MANIFESTS + "cluster.yaml");
    private static final Template EXTERNAL = Template.read(MANIFESTS + "external-cluster.yaml");
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(4);

    private final Credentials authority = new CertificateAuthority("orders-db").credentials();
    private final boolean archives;

    /** Its Clusters have no WAL archive. */
    public CloudNativePg() {
        this(false);
    }

    private CloudNativePg(boolean archives) {
        this.archives = archives;
    }

    /** Each Cluster archives its WAL, as docs/backups-cloudnativepg.md says. */
    public static CloudNativePg withArchive() {
        return new CloudNativePg(true);
    }

    /** The name of a city's Cluster. */
    public static String cluster(City city) {
        return "orders-db-" + city;
    }

    @Override
    public String name() {
        return "cloudnativepg";
    }

    @Override
    public List<String> tools() {
        return List.of(name());
    }

    @Override
    public void prepare(Lab lab) {
        if (archives) {
            lab.objectStore();
        }
    }

    @Override
    public List<Path> manifests(City city, List<City> all, Path folder) {
        var tools = Tools.variables(tools());
        var first = all.getFirst();
        var cluster = CLUSTER.filled(Map.of(
                "name", cluster(city),
                "number", Integer.toString(city.number()),
                "authority", indented(authority.certificate(), 4),
                "key", indented(authority.key(), 4),
                "podPatch", indented(AgentSidecar.patch(Release.THIS.image(), "siaga-system", RETRY_TIMEOUT), 6),
                "postgres", tools.get("SIAGA_POSTGRES_VERSION"),
                "primary", cluster(first),
                "plugins", archives ? BarmanCloud.entry(cluster(city)) : "",
                "bootstrap",
                        city.equals(first)
                                ? "initdb: {database: orders, owner: app}"
                                : "pg_basebackup: {source: %s, database: orders, owner: app}".formatted(cluster(first)),
                "externalClusters",
                        all.stream()
                                .map(other -> EXTERNAL.filled(Map.of(
                                        "name", cluster(other), "host", Maker.streamIp(other), "own", cluster(city))))
                                .collect(Collectors.joining())));
        try {
            var operator = OPERATOR.overlay(folder.resolve("operator"), Map.of());
            // Kustomize reads no file outside its folder.
            Files.copy(
                    Path.of(tools.get("SIAGA_CLOUDNATIVEPG"), "releases/cnpg-1.31.0.yaml"),
                    operator.resolve("release.yaml"),
                    StandardCopyOption.REPLACE_EXISTING);
            var manifests = new ArrayList<>(List.of(
                    Tools.repository().resolve("src/test/resources/lab/estate/base/namespace.yaml"),
                    operator,
                    Tools.repository().resolve("config/components/cloudnativepg")));
            if (archives) {
                manifests.addAll(BarmanCloud.manifests(Path.of(tools.get("SIAGA_BARMAN_PLUGIN")), folder));
            }
            manifests.add(Files.writeString(folder.resolve("cluster.yaml"), cluster));
            return manifests;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String indented(String text, int by) {
        return text.indent(by).strip();
    }

    /** A Cluster into which a backup is restored has no label {@code estate}. */
    @Override
    public Map<String, String> members() {
        return Map.of("cnpg.io/podRole", "instance", "estate", "orders");
    }

    @Override
    public Data data(String pod) {
        return new Data(pod, "pgdata");
    }

    @Override
    public String database(City city) {
        return "cloudNativePG: {cluster: %s}".formatted(cluster(city));
    }

    @Override
    public String timing() {
        return "cloudNativePG: {retryTimeout: %ds}".formatted(RETRY_TIMEOUT.toSeconds());
    }

    @Override
    public boolean keepsSlots() {
        return false;
    }

    /** It starts the instances of a Cluster one after the other. */
    @Override
    public Duration toStream() {
        return Duration.ofSeconds(100);
    }

    @Override
    public boolean tellsLogEnd() {
        return true;
    }

    @Override
    public void furnish(String primary) {
        OrdersTables.make(primary);
    }
}
