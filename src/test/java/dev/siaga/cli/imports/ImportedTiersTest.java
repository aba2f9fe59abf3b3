package dev.siaga.cli.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tiers that each source's alerts become. {@code ImportedAlertsIT} shows when they fire. */
class ImportedTiersTest {
    private static final String SLOTH = "sloth-that-counts-instances";
    private static final String PYRRA = "pyrra-api-version-without-its-group";
    private static final String OPEN_SLO = "openslo-with-alerts";

    @Test
    void sloths_alerts_need_only_one_bad_event() throws IOException {
        assertEquals(
                List.of(
                        "page-quick SEV2 14.4 1h 5m 1",
                        "page-slow SEV2 6 6h 30m 1",
                        "ticket-quick SEV4 3 24h 2h 1",
                        "ticket-slow SEV4 1 72h 6h 1"),
                tiers(imported(SLOTH, "", "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            28d      | fast SEV2 14 1h 5m 1   | long-term SEV4 1 96h 6h 1
            672h0m0s | fast SEV2 14 1h 5m 1   | long-term SEV4 1 96h 6h 1
            30d      | fast SEV2 14 1h4m 5m 1 | long-term SEV4 1 102h51m 6h26m 1
            1w       | fast SEV2 14 15m 1m 1  | long-term SEV4 1 24h 1h30m 1
            1h       | fast SEV2 14 2m 1m 1   | long-term SEV4 1 9m 1m 1
            """)
    void pyrras_windows_follow_its_period(String period, String first, String last) throws IOException {
        List<String> tiers = tiers(imported(PYRRA, "28d", period));

        assertEquals(List.of(first, last), List.of(tiers.getFirst(), tiers.getLast()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                    | SEV2 SEV2 SEV4 SEV4         | 2
            {absent: false}                                       | SEV2 SEV2 SEV4 SEV4         | 1
            {burnrates: off}                                      | Report Report Report Report | 2
            {disabled: True, absent: no}                          | Report Report Report Report | 1
            {severities: {fastBurn: warning, slowBurn: critical}} | SEV4 SEV2 SEV2 SEV4         | 2
            """)
    void pyrras_alerting_chooses_the_severities(String alerting, String severities, int manifests) throws IOException {
        ImportedLevels imported = imported(PYRRA, "28d", "28d\n  alerting: " + alerting);

        assertEquals(
                severities,
                tiers(imported).stream().map(tier -> tier.split(" ")[1]).collect(Collectors.joining(" ")));
        assertEquals(manifests, imported.manifests().size());
    }

    @Test
    void openslos_policies_are_found_in_place_and_by_name() throws IOException {
        ImportedLevels imported = imported(OPEN_SLO, "", "");

        assertEquals(List.of("alert-2 SEV2 5 1h 59m59s 1", "alert-1 SEV4 1.5 24h 23h59m59s 1"), tiers(imported));
        assertTrue(ManifestYaml.of(imported.manifests().getLast()).contains("absent_over_time(orders_total[5m])"));
        assertEquals(3, imported.lost().size(), imported.lost()::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sloth-that-counts-instances         | objective: 99        | objective: 90          | tier page-quick can never fire
            pyrra-api-version-without-its-group | 28d                  | 1d                     | windows round to zero
            pyrra-api-version-without-its-group | 28d                  | 4w                     | a second ServiceSLO, orders-absent, which fires after 10m
            openslo-with-alerts                 | alertAfter: 5m       | alertAfter: 1h         | alertAfter: a tier doesn't wait
            openslo-with-alerts                 | severity: page       | severity: P1           | the severity 'P1': SEV2 is taken
            openslo-with-alerts                 | op: gt,              | op: lt,                | this alert is lost
            openslo-with-alerts                 | lookbackWindow: 1d   | lookbackWindow: 5w     | is longer than the period
            openslo-with-alerts                 | alertPolicyRef: fast | alertPolicyRef: other  | this AlertPolicy isn't in the file
            openslo-with-alerts                 | alertPolicies:       | policies:              | Siaga's usual tiers open incidents
            openslo-with-alerts                 | duration: 4w         | duration: 2M           | 2M is taken as 60d
            """)
    void each_difference_gets_a_line(String file, String usual, String instead, String said) throws IOException {
        List<String> lost = imported(file, usual, instead).lost();

        assertTrue(lost.stream().anyMatch(line -> line.contains(said)), lost::toString);
    }

    private static ImportedLevels imported(String name, String usual, String instead) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/slo-import/" + name + ".yaml"));
        return ImportedLevels.of(text.replace(usual, instead), "http://p");
    }

    /** Each as its values: name, severity, burn rate, windows and bad events. */
    static List<String> tiers(ImportedLevels imported) {
        List<?> tiers = (List<?>) ((Map<?, ?>) imported.manifests().getFirst().get("spec")).get("tiers");
        return tiers.stream()
                .map(tier -> ((Map<?, ?>) tier)
                        .values().stream().map(Object::toString).collect(Collectors.joining(" ")))
                .toList();
    }
}
