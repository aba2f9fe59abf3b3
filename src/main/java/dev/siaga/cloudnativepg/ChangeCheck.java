package dev.siaga.cloudnativepg;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.Refusal;
import dev.siaga.rules.words.Shortened;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether Siaga can change the Cluster. Nobody can while CloudNativePG's operator is down, because its webhooks don't
 * answer. Such a city could win an epoch and not be promoted, so it is no candidate.
 */
final class ChangeCheck {
    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(2);

    private final Clusters clusters;
    private final EstateTimer timer = new EstateTimer();

    ChangeCheck(Clusters clusters) {
        this.clusters = clusters;
    }

    boolean due(EstateState estate) {
        return !estate.stopped() && timer.isDue(estate);
    }

    /** After a real change was refused. */
    void soon(EstateState estate) {
        timer.dueIn(estate, Duration.ZERO);
    }

    void attempt(EstateState estate) {
        Duration next = AFTER_REFUSAL;
        try {
            clusters.tryChange(estate.local());
            estate.health().admitted(Optional.empty(), Optional.empty());
            next = EVERY;
        } catch (KubernetesClientException e) {
            if (e.getCode() > 0) { // without an answer nothing is known
                estate.health().admitted(Optional.of(refusal(estate.local(), e)), Optional.empty());
            }
        }
        timer.dueIn(estate, next);
    }

    private static String refusal(LocalCity city, KubernetesClientException e) {
        return switch (e.getCode()) {
            case HttpURLConnection.HTTP_NOT_FOUND ->
                "there is no Cluster %s of CloudNativePG in this namespace: create it, or correct spec.cloudNativePG.cluster"
                        .formatted(city.scope());
            case HttpURLConnection.HTTP_FORBIDDEN ->
                "Siaga may not change the Cluster %s: install the component cloudnativepg, and bind its ClusterRole siaga-cloudnativepg in this namespace (docs/cloudnativepg.md)"
                        .formatted(city.scope());
            default ->
                "the Cluster %s can't be changed: check that CloudNativePG's operator runs (%s)"
                        .formatted(city.scope(), Shortened.to(200, Refusal.words(e)));
        };
    }
}
