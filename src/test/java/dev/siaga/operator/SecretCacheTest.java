package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SecretCacheTest {
    private final TurnedClock clock = new TurnedClock();
    private final SecretCache<String, String> cache = new SecretCache<>(clock::nanoTime);

    @Test
    void a_secret_is_read_again_after_a_minute() {
        cache.get("login", () -> "old");
        clock.passes(Duration.ofSeconds(59));
        assertEquals("old", cache.get("login", () -> "new"));
        clock.passes(Duration.ofSeconds(1));
        assertEquals("new", cache.get("login", () -> "new"));
    }

    @Test
    void the_last_value_stays_in_use_while_the_api_server_is_away_but_not_after_a_deletion() {
        cache.get("login", () -> "old");
        clock.passes(Duration.ofMinutes(1));
        assertEquals("old", cache.get("login", () -> {
            throw new NamedSecrets.Unreadable("no answer", false);
        }));
        clock.passes(Duration.ofMinutes(1));
        assertThrows(
                NamedSecrets.Unreadable.class,
                () -> cache.get("login", () -> {
                    throw new NamedSecrets.Unreadable("deleted", true);
                }));
    }
}
