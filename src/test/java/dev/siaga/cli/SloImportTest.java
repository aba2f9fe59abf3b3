package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SloImportTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void manifests_go_to_standard_output_and_what_is_lost_to_standard_error() {
        int code = run("src/test/resources/slo-import/sloth-resource.yaml");

        assertEquals(0, code);
        assertEquals("""
                ---
                apiVersion: siaga.dev/v1alpha1
                kind: ServiceSLO
                metadata:
                  name: orders-api-availability
                  namespace: shop
                spec:
                  service: orders-api
                  objective: 99.95
                  indicator:
                    ratio:
                      bad: failed_total
                      total: all_total
                  prometheus:
                    urls:
                    - http://CHANGE-ME:9090
                """, out.toString());
        assertEquals(
                "prometheus.urls: nothing says where Prometheus is: write it for CHANGE-ME, or give --prometheus\n",
                err.toString());
    }

    @Test
    void a_service_level_that_is_missing_makes_the_exit_code_one() {
        assertEquals(1, run("src/test/resources/slo-import/openslo.yaml", "--prometheus", "http://prometheus:9090"));
        assertTrue(err.toString().contains("queue spec.indicator: not imported: "), err.toString());
        assertTrue(!out.toString().contains("CHANGE-ME"), out.toString());
    }

    @Test
    void a_file_that_cannot_be_read_or_is_no_yaml_is_named(@TempDir Path folder) throws Exception {
        Path broken = Files.writeString(folder.resolve("broken.yaml"), "a: [");

        assertEquals(1, run(broken.toString()));
        assertEquals(1, run(folder.resolve("none.yaml").toString()));

        assertTrue(err.toString().contains("broken.yaml is no YAML: "), err.toString());
        assertTrue(err.toString().contains("none.yaml can't be read: there is no such file"), err.toString());
    }

    private int run(String... arguments) {
        String[] whole = new String[arguments.length + 2];
        whole[0] = "slo";
        whole[1] = "import";
        System.arraycopy(arguments, 0, whole, 2, arguments.length);
        return Plugin.run(new PrintWriter(out), new PrintWriter(err), whole);
    }
}
