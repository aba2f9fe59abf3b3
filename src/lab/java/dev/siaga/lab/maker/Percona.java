package dev.siaga.lab.maker;

import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.City;
import dev.siaga.lab.Credentials;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Template;
import dev.siaga.lab.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Percona's operator for PostgreSQL: the real one runs in each city. One root signs the certificates of all cities. */
final class Percona implements Maker {
    private static final String MANIFESTS = "src/test/resources/lab/maker/percona/";
    private static final Template CLUSTER = Template.read(MANIFESTS + "cluster.yaml");
    private static final Template OPERATOR = Template.read(MANIFESTS + "operator.yaml");
    private static final Duration TO_CREATE = Duration.ofSeconds(90);

    private final Credentials root = new CertificateAuthority("orders-db").credentials();

    @Override
    public String name() {
        return "percona";
    }

    @Override
    public List<String> tools() {
        return List.of("percona-operator");
    }

    @Override
    public List<Path> manifests(City city, List<City> all, Path folder) {
        var first = all.getFirst();
        var standby = "\n  standby: {enabled: true, host: %s, port: 5432}".formatted(Maker.streamIp(first));
        var cluster = CLUSTER.filled(Map.of(
                "city",
                city.name(),
                "number",
                Integer.toString(city.number()),
                "authority",
                quoted(root.certificate()),
                "key",
                quoted(root.key()),
                "postgres",
                version(),
                "standby",
                city.equals(first) ? "" : standby));
        try {
            var operator = OPERATOR.overlay(folder.resolve("operator"), Map.of());
            // Kustomize reads no file outside its folder.
            for (String file : List.of("crd.yaml", "rbac.yaml", "operator.yaml")) {
                Files.copy(
                        Tools.perconaOperator().resolve("deploy").resolve(file),
                        operator.resolve(file),
                        StandardCopyOption.REPLACE_EXISTING);
            }
            return List.of(
                    Tools.repository().resolve("src/test/resources/lab/estate/base/namespace.yaml"),
                    operator,
                    Files.writeString(
                            folder.resolve("cluster.yaml"),
                            Agents.patched(
                                    cluster,
                                    "PerconaPGCluster",
                                    Agents.patch(true, "postgres-operator.crunchydata.com/patroni")::ofPercona)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String version() {
        return Tools.variables(tools()).get("SIAGA_POSTGRES_VERSION");
    }

    /** One line of YAML. */
    private static String quoted(String pem) {
        return '"' + pem.replace("\n", "\\\\n") + '"';
    }

    @Override
    public Map<String, String> members() {
        return Map.of("postgres-operator.crunchydata.com/patroni", "orders-db-ha");
    }

    @Override
    public Data data(String pod) {
        return new Data(pod.replaceFirst("-0$", "-pgdata"), "pg" + version());
    }

    @Override
    public String database(City city) {
        return "patroni: {scope: orders-db-ha, scopeLabel: postgres-operator.crunchydata.com/patroni, scheme: https, caSecret: orders-db-cluster-cert}";
    }

    @Override
    public boolean tellsLogEnd() {
        return true;
    }

    @Override
    public void furnish(String primary) {
        Patience.until("the operator to set the password of postgres", TO_CREATE, () -> {
            OrdersTables.connect(primary, "postgres").close();
            return true;
        });
        // md5, as in the lab's own image: a login by SCRAM costs its clients too much.
        OrdersTables.run(
                primary,
                "postgres",
                List.of(
                        "SET password_encryption = md5",
                        "CREATE ROLE app LOGIN PASSWORD 'app'",
                        "CREATE DATABASE orders OWNER app"));
        OrdersTables.make(primary);
    }
}
