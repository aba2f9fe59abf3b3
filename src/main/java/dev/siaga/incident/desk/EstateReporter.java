package dev.siaga.incident.desk;

import dev.siaga.estate.EstateView;
import dev.siaga.rules.incident.Cause;
import jakarta.inject.Singleton;
import java.time.Instant;

/** Reports causes for as long as their estate lasts. An incident that is open at its end is left to a human. */
@Singleton
public class EstateReporter {
    private record Reported(String cause) {}

    private final CauseReporter reporter;

    EstateReporter(CauseReporter reporter) {
        this.reporter = reporter;
    }

    public void declare(EstateView estate, Cause cause) {
        report(estate, cause.key(), () -> reporter.declare(estate.key().namespace(), cause));
    }

    public void calm(EstateView estate, String cause, Instant since) {
        report(estate, cause, () -> reporter.calm(estate.key().namespace(), cause, since));
    }

    private void report(EstateView estate, String cause, Runnable tell) {
        String namespace = estate.key().namespace();
        estate.memory().untilTheEnd(new Reported(cause), tell, () -> reporter.forget(namespace, cause));
    }
}
