package dev.siaga.lab.maker;

import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.City;
import dev.siaga.lab.Credentials;
import dev.siaga.lab.Template;
import dev.siaga.lab.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Percona's operator for PostgreSQL, and with it Crunchy's, from which it was forked: a program of the lab does to Patroni what their operator
 * does. One authority signs the certificates of all cities, and these have the members' DNS names only.
 */
final class Percona implements Maker {
    private static final String MANIFESTS = "src/test/resources/lab/maker/percona/";
    private static final Template CLUSTER = Template.read(MANIFESTS + "cluster.yaml");
    private static final Template MEMBER = Template.read(MANIFESTS + "member.yaml");
    private static final String IMAGES = "src/test/resources/lab/images/percona/";
    private static final int MEMBERS = 2;

    private final CertificateAuthority authority = new CertificateAuthority("orders-db");
    private final Credentials replication = authority.client("CN=_crunchyrepl");

    @Override
    public String name() {
        return "percona";
    }

    @Override
    public Map<String, Map<String, Object>> images() {
        return Map.of(
                "docker.io/percona/percona-postgresql-operator", program("reconciler.py"),
                "docker.io/percona/percona-distribution-postgresql", program("launch.py"));
    }

    private static Map<String, Object> program(String name) {
        var patroni = Tools.installed().patroni();
        return Map.of(
                "entrypoint",
                List.of(
                        patroni.resolve("bin/python3").toString(),
                        Tools.repository().resolve(IMAGES + name).toString()),
                "user",
                "root",
                "env",
                Map.of("SIAGA_PATRONI", patroni.toString()));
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
                quoted(authority.certificatePem()),
                "standby",
                city.equals(first) ? "" : standby));
        var members = IntStream.rangeClosed(1, MEMBERS)
                .mapToObj(number -> member(city, "orders-db-%s-abc%d".formatted(city, number)))
                .collect(Collectors.joining());
        try {
            return List.of(
                    Tools.repository().resolve(MANIFESTS + "definition.yaml"),
                    Files.writeString(Files.createDirectories(folder).resolve("cluster.yaml"), cluster + members));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String member(City city, String instance) {
        var own = authority.server(instance, List.of(instance + "-0.orders-db-pods.orders.svc"));
        return MEMBER.filled(Map.of(
                "city",
                city.name(),
                "instance",
                instance,
                "authority",
                quoted(authority.certificatePem()),
                "certificate",
                quoted(own.certificate()),
                "key",
                quoted(own.key()),
                "replication",
                quoted(replication.certificate()),
                "replicationKey",
                quoted(replication.key())));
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
        return new Data(pod.replaceFirst("-0$", "-pgdata"), "pg15");
    }

    @Override
    public String patroni() {
        return "{scope: orders-db-ha, scopeLabel: postgres-operator.crunchydata.com/patroni, scheme: https, caSecret: orders-db-cluster-cert}";
    }

    @Override
    public boolean tellsLogEnd() {
        return false;
    }

    @Override
    public void furnish(String primary) {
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
