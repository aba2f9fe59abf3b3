package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.rules.words.Availability.Writes;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine.Help.Ansi;

class StatusTextTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final String SOUND = "writes: Accepted, writer: jakarta, failover: Possible";

    @Test
    void a_sound_estate_names_its_primary_and_says_that_a_failover_is_possible() {
        String text = status(SOUND, NOON);

        assertTrue(text.contains("primary jakarta") && text.contains("\na failover is possible now\n"), text);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"ACCEPTED", "UNMANAGED"})
    void the_city_with_the_primary_role_is_not_called_primary_unless_it_accepts_writes(Writes writes) {
        String text = status("writes: " + writes.word(), NOON);

        assertTrue(text.contains(writes.stopped() ? "primary none" : "primary unknown"), text);
        assertEquals(writes.stopped(), text.contains("nobody can write"), text);
        assertFalse(text.contains(" Primary"), text);
    }

    @Test
    void a_pause_of_other_cities_is_shown_with_what_it_prevents() {
        String text = status(
                "writes: Accepted, writer: jakarta, failover: Impossible, failoverReason: Paused, pausedIn: [bandung]",
                NOON);

        assertTrue(text.contains("paused in bandung") && text.contains("no failover is possible now (Paused)"), text);
    }

    @Test
    void what_a_stopped_operator_left_behind_promises_nothing() {
        String text = status(SOUND, NOON.plusSeconds(600));

        assertTrue(text.contains("primary unknown") && text.contains("it isn't known whether a failover"), text);
    }

    private static String status(String summary, Instant now) {
        FailoverPolicy policy = Serialization.unmarshal("""
                metadata: {name: orders, namespace: shop}
                spec: {cities: [jakarta, bandung]}
                status: {level: Normal, holder: jakarta, epoch: 3, summary: {city: jakarta, %s}}
                """.formatted(summary), FailoverPolicy.class);
        CityCluster jakarta = Serialization.unmarshal(
                "metadata: {name: jakarta}\nstatus: {role: Primary, lastSeen: \"%s\"}".formatted(NOON),
                CityCluster.class);
        var sight = new Sight("jakarta", now, Optional.empty(), policy, List.of(jakarta), List.of(), List.of());
        return Ansi.OFF.string(String.join("\n", StatusText.of(sight, false, now)));
    }
}
