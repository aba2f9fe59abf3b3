package dev.siaga.lab.rights;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
    private static final String PATCH = """
            {"verb": "patch", "objectRef": {"resource": "services", "namespace": "%s", "name": "orders-rw"}, \
            "annotations": {"authorization.k8s.io/decision": "%s", "authorization.k8s.io/reason": "%s"}}
            """;
    private static final String ALLOWED = PATCH.formatted("orders", "allow", "of ClusterRole \\\"siaga\\\"");

    @Test
    void what_a_role_has_granted_before_is_no_missing_right(@TempDir Path folder) throws IOException {
        assertEquals(Set.of(), missing(folder, ALLOWED + refusedIn("orders")));
    }

    @Test
    void nor_is_what_every_account_was_granted_before(@TempDir Path folder) throws IOException {
        var everybody = PATCH.formatted("orders", "allow", "of ClusterRole \\\"system:basic-user\\\"");

        assertEquals(Set.of(), missing(folder, everybody + refusedIn("orders")));
    }

    @Test
    void nor_is_a_creation_whose_refusal_names_no_object(@TempDir Path folder) throws IOException {
        var log = ALLOWED + refusedIn("orders").replace("orders-rw", "");

        assertEquals(Set.of(), missing(folder, log.replace("patch", "create")));
        assertEquals(Set.of("list services"), missing(folder, log.replace("patch", "list")));
    }

    @Test
    void what_was_not_granted_yet_or_only_elsewhere_is_missing(@TempDir Path folder) throws IOException {
        assertEquals(Set.of("patch services orders-rw"), missing(folder, refusedIn("orders") + ALLOWED));
        assertEquals(Set.of("patch services orders-rw"), missing(folder, ALLOWED + refusedIn("billing")));
    }

    private static String refusedIn(String namespace) {
        return PATCH.formatted(namespace, "forbid", "");
    }

    private static Set<String> missing(Path folder, String log) throws IOException {
        Set<String> forbidden = new HashSet<>();
        RightsMain.read(Files.writeString(folder.resolve("jakarta.log"), log), new HashSet<>(), forbidden);
        return forbidden;
    }
}
