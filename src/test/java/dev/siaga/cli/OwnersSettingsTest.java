package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.Maker;
import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.adapter.wire.WrittenYaml;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a maker's operator would write at its next sync, though the estate can't work with it. */
class OwnersSettingsTest {
    private static final Timing.LockTiming POLICY =
            PatroniFence.timing(Duration.ofSeconds(30), Duration.ofSeconds(10), Duration.ofSeconds(10));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                       | {}                     |
            patroni: {failsafe_mode: "true"}                         | {"failsafe_mode":true} |
            patroni: {ttl: 60, loop_wait: 10}                        | {}                     | patroni: {ttl: 30}
            {}                                                       | {"synchronous_mode":1} | patroni: {synchronous_mode: true}
            patroni: {slots: {siaga_b: {type: physical}, own: {}}}   | {}                     | patroni: {slots: {siaga_b: {type: physical, cluster_type: primary}}}
            patroni: {slots: {siaga_b: {cluster_type: primary}}}     | {}                     |
            enableMasterLoadBalancer: true                           | {}                     | allowedSourceRanges: [CHANGE-ME-to-the-networks-of-all-cities]
            {enableMasterLoadBalancer: true, allowedSourceRanges: [10.0.0.0/8]} | {}          |
            """)
    void lines_are_named_that_zalandos_resource_lacks(String spec, String patroni, String missing) {
        assertMissing(Maker.ZALANDO, spec, patroni, missing);
    }

    /** Their operators write the whole configuration, so that Patroni's own says nothing of what will last. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {use_slots: true}  | leaderLeaseDurationSeconds: 30, syncPeriodSeconds: 10 | {}                     |
            {use_slots: true}  | leaderLeaseDurationSeconds: 60                        | {"ttl":30}             | leaderLeaseDurationSeconds: 30
            {use_slots: true}  | syncPeriodSeconds: 20                                 | {}                     | syncPeriodSeconds: 10
            {use_slots: true}  | syncPeriodSeconds: 5                                  | {"failsafe_mode":true} |
            {use_slots: false} | syncPeriodSeconds: 5                                  | {}                     | dynamicConfiguration: {postgresql: {use_slots: true}}
            {}                 | syncPeriodSeconds: 5                                  | {"use_slots":true}     | dynamicConfiguration: {postgresql: {use_slots: true}}
            """)
    void lines_are_named_that_perconas_and_crunchys_resource_lacks(
            String slots, String settings, String patroni, String missing) {
        String spec = "patroni: {%s, dynamicConfiguration: {postgresql: %s, slots: {siaga_b: {cluster_type: primary}}}}"
                .formatted(settings, slots);
        String expected = missing == null ? null : "patroni: {%s}".formatted(missing);

        assertMissing(Maker.PERCONA, spec, patroni, expected);
        assertMissing(Maker.CRUNCHY, spec, patroni, expected);
    }

    @Test
    void failsafe_mode_must_be_off_only_where_patroni_is_the_fence() {
        String spec =
                "patroni: {dynamicConfiguration: {failsafe_mode: true, postgresql: {use_slots: true}, slots: {siaga_b: {cluster_type: primary}}}}";

        assertMissing(Maker.PERCONA, spec, "{}", null);
        assertMissing(Maker.CRUNCHY, spec, "{}", "patroni: {dynamicConfiguration: {failsafe_mode: false}}");
    }

    private static void assertMissing(Maker maker, String spec, String patroni, String missing) {
        var resource = new OwnersResource("postgresql orders-db", WrittenYaml.tree("spec", spec));

        var found = OwnersSettings.missing(
                maker, resource.spec(), PatroniObjects.settings(patroni), Optional.of(POLICY), List.of("siaga_b"));

        assertEquals(
                "set in the spec of the postgresql orders-db: " + (missing == null ? "" : missing),
                OwnersSettings.remedy(resource, found));
    }
}
