package dev.siaga.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code lost} with as many transactions as a ConfigMap has room for. */
class LongLostListTest {
    private static final int FULL = 150_000;

    @TempDir
    private Path folder;

    private ImitatedApi api;

    /** The plugin, without the operator around it. */
    static final class Alone {
        private Alone() {}

        public static void main(String... arguments) {
            System.exit(KubectlSiaga.run(arguments));
        }
    }

    @BeforeEach
    void start() throws IOException {
        api = new ImitatedApi();
    }

    @AfterEach
    void stop() {
        api.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"wide", "json"})
    void a_full_list_fits_into_half_of_the_launchers_heap(String format) throws IOException {
        lost(FULL);

        String said = PluginProcessTest.run(
                Alone.class, "lost", "--output=" + format, "--kubeconfig=" + api.kubeconfig(folder));

        assertEquals(
                FULL, Pattern.compile("2026-11-20T").matcher(said).results().count());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1001})
    void what_is_printed_in_pieces_is_the_same_as_the_whole(int transactions) throws IOException {
        lost(transactions);
        var serialization = new KubernetesSerialization();

        String json = api.run(folder, "lost -o json");

        JsonNode whole = new ObjectMapper().readTree(json);
        assertEquals(transactions, whole.path("transactions").size());
        assertEquals(serialization.asJson(whole) + "\n", json);
        assertEquals(serialization.asYaml(whole) + "\n", api.run(folder, "lost -o yaml"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "[{\"xid\": 1},", "[{\"xid\": 1}"})
    void a_list_that_is_cut_or_is_none_is_an_error(String text) throws IOException {
        String packed = packed(text);

        assertThrows(Problem.class, () -> LostTransactions.unpack(packed));
    }

    private void lost(int transactions) throws IOException {
        api.list("GET .*/failoverpolicies", Stream.of("""
                {"apiVersion": "siaga.dev/v1alpha1", "kind": "FailoverPolicy", "metadata": {"name": "orders", "namespace": "shop"},
                 "status": {"history": [{"epoch": 2, "from": "jakarta", "to": "bandung", "reason": "HolderLost", "lostBytes": 1, "lostTransactions": %1$d}],
                            "copies": [{"kind": "WAL", "name": "kept", "member": "db-0", "epoch": 2, "transactions": %1$d, "report": "list"}]}}""".formatted(transactions)));
        String list =
                IntStream.range(0, transactions).mapToObj("""
                        {"xid": %1$d, "committedAt": "2026-11-20T12:00:00.%1$06dZ",
                         "tables": [{"name": "shop.public.orders", "inserted": 1, "updated": 0, "deleted": 0}]}"""::formatted).collect(Collectors.joining(",", "[", "]"));
        api.answer(
                "GET .*/configmaps/list",
                200,
                "{\"binaryData\": {\"%s\": \"%s\"}}".formatted(LostTransactions.FILE, packed(list)));
    }

    private static String packed(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(UTF_8));
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
