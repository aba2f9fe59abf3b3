package dev.siaga.lab.maker;

import dev.siaga.lab.City;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Template;
import dev.siaga.lab.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Zalando's postgres-operator: the real one runs in each city and makes the cluster from a {@code postgresql} resource. Its images have stand-ins. */
record Zalando() implements Maker {
    private static final Template OPERATOR = Template.read("src/test/resources/lab/maker/zalando/operator.yaml");
    private static final Template CLUSTER = Template.read("src/test/resources/lab/maker/zalando/cluster.yaml");

    private static final Duration TO_CREATE = Duration.ofSeconds(90);

    @Override
    public String name() {
        return "zalando";
    }

    @Override
    public List<String> tools() {
        return List.of("zalando");
    }

    @Override
    public List<Path> manifests(City city, List<City> all, Path folder) {
        var first = all.getFirst();
        var standby = "\n  standby: {standby_host: %s}".formatted(Maker.streamIp(first));
        var manifests = Tools.zalando().resolve("manifests");
        try {
            var operator = Files.createDirectories(folder.resolve("operator")).toRealPath();
            var documents = CLUSTER.filled(Map.of(
                    "number",
                    Integer.toString(city.number()),
                    "postgres",
                    Tools.variables(tools()).get("SIAGA_POSTGRES_VERSION"),
                    "standby",
                    city.equals(first) ? "" : standby));
            var cluster = Files.writeString(
                    folder.resolve("cluster.yaml"),
                    Agents.patched(documents, "postgresql", Agents.patch(true, "cluster-name")::ofZalando));
            return List.of(
                    manifests.resolve("postgresql.crd.yaml"),
                    OPERATOR.overlay(
                            operator,
                            Map.of("manifests", operator.relativize(manifests).toString())),
                    cluster);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The pooler's and the backup's Pods carry the cluster's name as well. */
    @Override
    public Map<String, String> members() {
        return Map.of("application", "spilo", "cluster-name", "orders-db");
    }

    @Override
    public Data data(String pod) {
        return new Data("pgdata-" + pod, "pgroot/data");
    }

    @Override
    public String database(City city) {
        return "patroni: {scope: orders-db}";
    }

    @Override
    public boolean tellsLogEnd() {
        return true;
    }

    /** Waits until the operator has created the role and the database. */
    @Override
    public void furnish(String primary) {
        Patience.until("the operator to create the database orders", TO_CREATE, () -> exists(primary));
        OrdersTables.make(primary);
    }

    private static boolean exists(String primary) throws SQLException {
        try (var connection = OrdersTables.connect(primary, "postgres");
                var row =
                        connection.createStatement().executeQuery("SELECT FROM pg_database WHERE datname = 'orders'")) {
            return row.next();
        }
    }
}
