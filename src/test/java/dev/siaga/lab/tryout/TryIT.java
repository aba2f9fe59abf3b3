package dev.siaga.lab.tryout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.cli.imports.ImportedLevels;
import dev.siaga.cli.imports.ManifestYaml;
import dev.siaga.lab.Progress;
import dev.siaga.lab.estate.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code make try} says of files, in one city for all of them. */
@Tag("slow")
class TryIT {
    @TempDir
    private static Path folder;

    private static TryCity city;

    @BeforeAll
    static void start() throws Exception {
        city = TryCity.start(folder.resolve("run"), new Steps(Progress.printing(), new Verdict("try")));
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @Test
    void what_is_right_is_valid_and_shows_who_would_be_told() throws Exception {
        String said = said("right.yaml", 0, """
                apiVersion: siaga.dev/v1alpha1
                kind: ServiceSLO
                metadata: {name: api, namespace: shop}
                spec:
                  service: api
                  objective: 99.9
                  indicator: {ratio: {bad: 'http_requests_total{code=~"5.."}', total: http_requests_total}}
                  prometheus: {urls: ["http://mimir.monitoring/prometheus"], headers: {X-Scope-OrgID: shop}}
                ---
                apiVersion: siaga.dev/v1alpha1
                kind: Incident
                metadata: {name: slow, namespace: shop}
                spec: {title: "Pembayaran lambat 🚨", severity: SEV3, declared: {by: Siti, at: "2026-12-20T02:00:00Z"}}
                """);

        assertTrue(said.contains("serviceslo.siaga.dev/api: valid\n  Evaluated           yes"), said);
        assertTrue(said.contains("incident.siaga.dev/slow: valid"), said);
        assertTrue(said.contains("to pager: PagerDuty, trigger"), said);
        assertTrue(said.contains("to mailbox: mail to oncall@example.org, "), said);
        assertTrue(said.contains("Declared: Pembayaran lambat 🚨"), said);
    }

    @Test
    void what_is_refused_is_told_in_the_words_of_the_api_server() throws Exception {
        String said = said("refused.yaml", 1, """
                apiVersion: siaga.dev/v1alpha1
                kind: ServiceSLO
                metadata: {name: fraction}
                spec:
                  service: api
                  objective: 0.999
                  indicator: {probe: {selector: up}}
                  prometheus: {urls: ["http://prometheus.monitoring:9090"]}
                """);

        assertTrue(said.contains("objective is in percent: 99.9, not 0.999"), said);
    }

    @Test
    void a_file_that_says_who_is_told_is_tried_with_an_incident() throws Exception {
        String said = said("notifications.yaml", 1, """
                sinks:
                  record: {cloudEvents: {url: "https://events.example.org/siaga"}}
                routes:
                \t- sinks: [record]
                """);

        assertTrue(said.contains(": WRONG: ConfigMap siaga-notifications: "), said);
        assertTrue(said.contains("line 4"), said);
    }

    @Test
    void a_mail_that_cannot_be_sent_fails_the_try() throws Exception {
        String said = said("notifications-host.yaml", 2, """
                sinks:
                  team: {mail: {host: "smtp.example.org:587", from: siaga@example.org, to: [dewi@example.org]}}
                  bot: {telegram: {botTokenSecret: {name: bot, key: token}, chatId: -100123}}
                routes:
                  - sinks: [team, bot]
                """);

        assertTrue(said.contains("to team: not sent: sinks.team.mail.host"), said);
        assertTrue(said.contains("to bot: Telegram, [SEV2]"), said);
    }

    @Test
    void each_mail_is_shown_once_with_all_its_recipients_in_every_try() throws Exception {
        for (int i = 0; i < 2; i++) {
            String said = said("notifications-to-several-mailboxes.yaml", 0, """
                    sinks:
                      team: {mail: {host: smtp.example.org, from: siaga@example.org, to: [a@example.org, b@example.org]}}
                      boss: {mail: {host: smtp.example.org, from: siaga@example.org, to: [c@example.org, d@example.org]}}
                    routes:
                      - {sinks: [team, boss], contacts: [{sinks: [team]}]}
                    """);

            assertEquals(
                    List.of(
                            "to boss: mail to c@example.org, d@example.org",
                            "to team: mail to a@example.org, b@example.org"),
                    said.lines()
                            .filter(line -> line.contains(": mail to "))
                            .map(line ->
                                    line.substring(0, line.indexOf(", [SEV2]")).strip())
                            .sorted()
                            .toList(),
                    said);
        }
    }

    @Test
    void an_imported_service_level_that_counts_a_few_instances_burns() throws Exception {
        String sloth = Files.readString(Path.of("src/test/resources/slo-import/sloth-that-counts-instances.yaml"));
        var imported = ImportedLevels.of(sloth, "http://prometheus.monitoring:9090");

        String said =
                said("imported.yaml", 0, ManifestYaml.of(imported.manifests().getFirst()));

        assertTrue(said.contains("Burning             yes"), said);
    }

    private static String said(String name, int wrong, String text) throws Exception {
        Trial trial = new Trial(city);
        String said = trial.of(Files.writeString(folder.resolve(name), text));
        assertEquals(wrong, trial.wrong(), said);
        return said;
    }
}
