package dev.siaga.adapter.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;

class IgnoredSettingTest {
    @Test
    void the_action_timeout_gets_a_warning_that_names_what_replaces_it() {
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(PatroniClient.class.getName());
        var handler = new StreamHandler() {
            @Override
            public void publish(LogRecord line) {
                logged.add(line.getMessage());
            }
        };
        logger.addHandler(handler);
        Duration second = Duration.ofSeconds(1);
        try {
            new PatroniClient(GivenSettings.ANY);
            assertEquals(List.of(), logged);
            new PatroniClient(new GivenSettings(second, second, Optional.of(second), 1));
        } finally {
            logger.removeHandler(handler);
        }

        assertTrue(logged.getFirst().contains("siaga.patroni.read-timeout"), logged::toString);
    }
}
