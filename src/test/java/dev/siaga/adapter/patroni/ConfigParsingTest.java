package dev.siaga.adapter.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.rules.failover.model.Observation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Patroni's dynamic configuration, as people write it. */
class ConfigParsingTest {
    @Test
    void theConfigurationOfAStandbyCluster() {
        PatroniConfig config = Parsing.config(ParsingTest.sample("standby-leader-config"));

        assertEquals(Duration.ofSeconds(20), config.ttl());
        assertEquals(Duration.ofSeconds(2), config.loopWait());
        assertEquals(Duration.ofSeconds(3), config.retryTimeout());
        assertEquals(Set.of("siaga_bandung", "siaga_jakarta"), config.slots());
        assertEquals(
                Optional.of(new StandbyCluster(
                        Optional.of("10.10.1.1"), OptionalInt.of(5432), Optional.of("siaga_surabaya"))),
                config.standbyCluster());
    }

    @Test
    void anEmptyConfigurationMeansPatronisDefaults() {
        PatroniConfig config = config("{}");

        assertEquals(Duration.ofSeconds(30), config.ttl());
        assertEquals(Duration.ofSeconds(10), config.loopWait());
        assertEquals(Duration.ofSeconds(10), config.retryTimeout());
        assertFalse(config.paused());
        assertFalse(config.failsafeMode());
        assertEquals(Optional.empty(), config.standbyCluster());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}                                                                  | false",
                "{\"standby_cluster\": null}                                         | false",
                "{\"standby_cluster\": {}}                                           | false",
                "{\"standby_cluster\": {\"host\": \"\", \"port\": 0}}                | false",
                "{\"standby_cluster\": {\"primary_slot_name\": \"siaga_jakarta\"}}   | false",
                "{\"standby_cluster\": {\"create_replica_methods\": [\"basebackup\"]}} | false",
                "{\"standby_cluster\": {\"host\": \"10.10.1.1\"}}                    | true",
                "{\"standby_cluster\": {\"port\": 5432}}                             | true",
                "{\"standby_cluster\": {\"port\": \"5432\"}}                         | true",
                "{\"standby_cluster\": {\"restore_command\": \"false\"}}             | true",
            })
    void aStandbyClusterIsOneWithHostPortOrRestoreCommand(String body, boolean standby) {
        assertEquals(standby, config(body).standbyCluster().isPresent());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, false", "'\"on\"', true", "'\"off\"', false", "1, true", "null, false"})
    void pauseAndFailsafeAreReadAsPatroniReadsThem(String word, boolean on) {
        PatroniConfig config = config("{\"pause\": %1$s, \"failsafe_mode\": %1$s}".formatted(word));

        assertEquals(on, config.paused());
        assertEquals(on, config.failsafeMode());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[]",
                "{\"ttl\": -1}",
                "{\"ttl\": {}}",
                "{\"ttl\": 1e9}",
                "{\"ttl\": 999999999}",
                "{\"pause\": \"perhaps\"}",
                "{\"standby_cluster\": []}",
                "{\"standby_cluster\": {\"port\": 70000}}",
                "{\"standby_cluster\": {\"host\": 7}}",
                "{\"slots\": [\"a\"]}",
                "{\"failsafe_mode\": {}}"
            })
    void aConfigurationThatBreaksTheProtocolIsMalformed(String body) {
        assertThrows(MalformedAnswer.class, () -> config(body));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | OPEN",
                "{\"postgresql\": {\"parameters\": {\"default_transaction_read_only\": \"off\"}}} | OPEN",
                "{\"postgresql\": {\"parameters\": {\"default_transaction_read_only\": \"gibberish\"}}} | OPEN",
                "{\"postgresql\": {\"parameters\": {\"default_transaction_read_only\": \"ON\"}}} | CLOSED_BY_OTHERS",
                "{\"postgresql\": {\"parameters\": {\"default_transaction_read_only\": true}}} | CLOSED_BY_OTHERS",
                "{\"postgresql\": {\"parameters\": {\"default_transaction_read_only\": \"on\"}}, \"siaga\": {\"writes_closed_in_epoch\": 3}} | CLOSED",
                "{\"postgresql\": {\"parameters\": {}}, \"siaga\": {\"writes_closed_in_epoch\": 3}} | REOPENED"
            })
    void whetherWritesAreClosedAndByWhom(String body, Observation.Writes expected) {
        assertEquals(expected, config(body).writes());
    }

    /** Patroni runs with each of them. */
    @ParameterizedTest
    @ValueSource(strings = {"\"16MB\"", "-1", "1.5e6"})
    void a_setting_that_siaga_has_no_use_for_does_not_hide_the_others(String lag) {
        assertEquals(config("{\"ttl\": 20}"), config("{\"ttl\": 20, \"maximum_lag_on_failover\": %s}".formatted(lag)));
    }

    @Test
    void how_a_standby_cluster_is_cloned_is_no_concern_of_siaga() {
        assertEquals(
                config("{\"standby_cluster\": {\"host\": \"a\"}}"),
                config("{\"standby_cluster\": {\"host\": \"a\", \"create_replica_methods\": \"basebackup\"}}"));
    }

    private static PatroniConfig config(String body) {
        return Parsing.config(body.getBytes(StandardCharsets.UTF_8));
    }
}
