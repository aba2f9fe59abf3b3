package dev.siaga.operator;

import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** What is done again and again until the operator ends; nothing where {@code siaga.loops} is off, as in most tests. */
@Singleton
public class Loops {
    private final boolean enabled;
    private final List<Loop> running = new CopyOnWriteArrayList<>();

    Loops(@ConfigProperty(name = "siaga.loops", defaultValue = "true") boolean enabled) {
        this.enabled = enabled;
    }

    public boolean enabled() {
        return enabled;
    }

    public void start(String name, Duration period, Runnable turn) {
        if (enabled) {
            running.add(new Loop(name, period, turn).start());
        }
    }

    void stop(@Observes ShutdownEvent stopping) {
        running.forEach(Loop::stop);
    }
}
