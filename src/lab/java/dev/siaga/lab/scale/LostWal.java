package dev.siaga.lab.scale;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.lab.City;
import dev.siaga.lab.Command;
import dev.siaga.lab.SingleCity;
import dev.siaga.lab.Tools;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;

/** The WAL of a real old primary, and the guard script that lists its transactions in a ConfigMap, as it does before a rewind. */
record LostWal(SingleCity city, String namespace, Path home, int transactions) {
    /** With Debian's Python, as the databases' images have it. */
    private static final String PATH = Tools.installed().postgres() + ":/usr/bin:/bin";

    /** In a mount namespace of its own, it has a ServiceAccount where a Pod has it. */
    private static final String AS_IN_A_POD = """
            mount -t tmpfs tmpfs /run && mkdir -p /run/secrets/kubernetes.io && cp -r account /run/secrets/kubernetes.io/serviceaccount &&
            exec setpriv --reuid=postgres --regid=postgres --clear-groups python3 keep-wal.py keep --data member --source "host=$PWD dbname=postgres"
            """;

    /** No operator runs that would write its own. */
    private static final String STATUS = """
            {"status": {
              "history": [{"epoch": 2, "from": "jakarta", "to": "bandung", "reason": "HolderLost", "startedAt": "2027-01-01T00:00:00Z",
                           "lostBytes": 1, "lostTransactions": %1$d}],
              "copies": [{"kind": "WAL", "name": "kept", "member": "orders-db-0", "createdAt": "2027-01-01T00:00:00Z", "epoch": 2,
                          "transactions": %1$d, "report": "%2$s"}]}}""";

    static LostWal write(SingleCity city, String namespace, int transactions) throws IOException {
        Path home = Files.createTempDirectory(Path.of(System.getenv("TMPDIR")), "lost");
        Command.run(
                "env",
                "PATH=" + PATH,
                "sh",
                Tools.repository()
                        .resolve("src/test/resources/lab/scale/lost.sh")
                        .toString(),
                home.toString(),
                Integer.toString(transactions));
        for (String script : new String[] {"keep-wal.py", "lost-transactions.py"}) {
            Files.copy(Tools.repository().resolve("config/guards").resolve(script), home.resolve(script));
        }
        city.kubectl()
                .require(
                        "-n",
                        namespace,
                        "create",
                        "rolebinding",
                        "member",
                        "--clusterrole=edit",
                        "--serviceaccount=" + namespace + ":default");
        Path account = Files.createDirectory(home.resolve("account"));
        Files.writeString(account.resolve("namespace"), namespace);
        Files.writeString(account.resolve("token"), city.serviceAccountToken(namespace, "default"));
        Files.write(
                account.resolve("ca.crt"),
                Base64.getDecoder().decode(city.client().getConfiguration().getCaCertData()));
        return new LostWal(city, namespace, home, transactions);
    }

    Timed keep(Path output) throws IOException, InterruptedException {
        var guard = new ProcessBuilder("unshare", "--mount", "sh", "-c", AS_IN_A_POD).directory(home.toFile());
        guard.environment()
                .putAll(Map.of(
                        "PATH",
                        PATH,
                        "POD_NAME",
                        "orders-db-0",
                        "KUBERNETES_SERVICE_HOST",
                        City.JAKARTA.hostIp(),
                        "KUBERNETES_SERVICE_PORT",
                        "6443"));
        return Timed.of(guard, output, "the data are kept");
    }

    /** Writes into the policy what an operator does after the failover and the rewind. */
    void report() {
        ConfigMap list = city.client()
                .configMaps()
                .inNamespace(namespace)
                .withLabel("siaga.dev/lost-transactions")
                .list()
                .getItems()
                .getFirst();
        city.client()
                .resources(FailoverPolicy.class)
                .inNamespace(namespace)
                .withName("orders")
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        STATUS.formatted(transactions, list.getMetadata().getName()));
    }
}
