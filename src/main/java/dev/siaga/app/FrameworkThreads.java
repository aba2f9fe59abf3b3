package dev.siaga.app;

import dev.siaga.estate.EstateRegistry;
import dev.siaga.incident.IncidentReconciler;
import dev.siaga.operator.Turnstile;
import dev.siaga.primacy.FailoverPolicyReconciler;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import io.javaoperatorsdk.operator.api.config.ExecutorServiceManager;
import io.quarkiverse.operatorsdk.runtime.QuarkusConfigurationService;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** Gives the framework its threads, before it starts. */
@Singleton
class FrameworkThreads {
    void start(@Observes StartupEvent started, QuarkusConfigurationService configuration, EstateRegistry estates) {
        // When a city is lost, each estate has a failover and an Incident.
        Map<String, Turnstile> apart =
                Map.of(FailoverPolicyReconciler.NAME, Turnstile.brisk(), IncidentReconciler.NAME, Turnstile.brisk());
        give(
                configuration,
                new KindThreads(
                        apart,
                        configuration.concurrentReconciliationThreads(),
                        () -> estates.crowd().many()));
    }

    /** Quarkus offers a customizer for this, but with one the framework no longer uses the operator's Kubernetes client. */
    static void give(ConfigurationService configuration, ExecutorService turns) {
        ExecutorServiceManager threads = configuration.getExecutorServiceManager();
        threads.stop(Duration.ZERO);
        threads.start(ConfigurationService.newOverriddenConfigurationService(
                configuration, changed -> changed.withExecutorService(turns)));
        keepTimerThread(threads);
    }

    /**
     * The framework's timer keeps no thread. The one that Java then lends it looks a hundred times a second whether anything
     * is due, which is a tenth of an operator's work at rest. A thread that stays sleeps until then.
     */
    private static void keepTimerThread(ExecutorServiceManager threads) {
        if (threads.scheduledExecutorService() instanceof ScheduledThreadPoolExecutor timer
                && timer.getCorePoolSize() == 0) {
            timer.setCorePoolSize(1);
        }
    }
}
