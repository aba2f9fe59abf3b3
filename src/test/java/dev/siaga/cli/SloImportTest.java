package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                  tiers:
                  - name: page-quick
                    severity: SEV2
                    burnRate: 14.4
                    longWindow: 1h
                    shortWindow: 5m
                    minimumBadEvents: 1
                  - name: page-slow
                    severity: SEV2
                    burnRate: 6
                    longWindow: 6h
                    shortWindow: 30m
                    minimumBadEvents: 1
                  - name: ticket-quick
                    severity: SEV4
                    burnRate: 3
                    longWindow: 24h
                    shortWindow: 2h
                    minimumBadEvents: 1
                  - name: ticket-slow
                    severity: SEV4
                    burnRate: 1
                    longWindow: 72h
                    shortWindow: 6h
                    minimumBadEvents: 1
                  prometheus:
                    urls:
                    - http://CHANGE-ME:9090
                """, out.toString());
        assertEquals("""
                Sloth: its period and its alert windows are flags of its command: the defaults for 30 days are taken; a page is a SEV2, and a ticket a SEV4
                prometheus.urls: nothing says where Prometheus is: write it for CHANGE-ME, or give --prometheus
                """, err.toString());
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

        assertTrue(err.toString().contains("broken.yaml, line 1: "), err.toString());
        assertTrue(err.toString().contains("none.yaml can't be read: there is no such file"), err.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pyrra-api-version-without-its-group | name: orders        | Pyrra: its alerts wait
            sloth-beside-a-service-monitor      | name: shop-orders   | line 2: ServiceMonitor shop is skipped
            sloth-one-ratio-for-each-series     | name: shop-replicas | slos[0].sli.events.error_query: the ratio of each series is lost
            sloth-one-ratio-for-each-series     | name: shop-requests | slos[1].sli.events.error_query: the ratio of each series is lost
            sloth-that-counts-instances         | minimumBadEvents: 1 | Sloth: its period
            """)
    void the_files_that_people_bring_are_imported(String file, String written, String said) {
        assertEquals(0, run("src/test/resources/slo-import/" + file + ".yaml"), err::toString);

        assertTrue(out.toString().contains(written + "\n"), out::toString);
        assertTrue(err.toString().contains(said), err::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rate(a[{{.window}}])+ | 5000   | a query is longer than 4096 characters
            rate(a[{{.window}}])+ | 190000 | a query is longer than 4096 characters
            rate(a[{{.window}}])+ | 480000 | it is larger than 4 MiB
            (                     | 2000   | it is nested more than 100 levels deep
            [                     | 20000  | line 8: it is nested more than 100 levels deep
            """)
    void what_is_beyond_a_limit_is_refused_in_one_line(String part, int times, String why, @TempDir Path folder)
            throws Exception {
        Path file = Files.writeString(folder.resolve("large.yaml"), """
                version: prometheus/v1
                service: shop
                slos:
                - objective: 99
                  sli:
                    events:
                      total_query: sum(rate(b[{{.window}}]))
                      error_query: %s1
                """.formatted(part.repeat(times)));

        assertEquals(1, run(file.toString()));

        assertEquals("", out.toString());
        assertEquals(1, err.toString().lines().count(), err::toString);
        assertTrue(err.toString().contains(why), err::toString);
    }

    private int run(String... arguments) {
        String[] whole = new String[arguments.length + 2];
        whole[0] = "slo";
        whole[1] = "import";
        System.arraycopy(arguments, 0, whole, 2, arguments.length);
        return Plugin.run(new PrintWriter(out), new PrintWriter(err), whole);
    }
}
