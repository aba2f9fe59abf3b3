package dev.siaga.city;

import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.operator.EstateRights;
import dev.siaga.operator.KeptRights;
import dev.siaga.operator.Refusal;
import dev.siaga.operator.Refusals;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Says which rights the operator lacks in an estate's namespace. Each refused write tells of itself; but Pods that can't
 * be watched look like Pods that nobody has listed yet. Rights that are there are kept.
 */
@Singleton
class RightsWatcher implements Watcher {
    private static final String WHAT = "the operator's RBAC permissions here";
    /** As long as nothing is missing. */
    private static final Duration AGAIN = Duration.ofMinutes(5);

    private final EstateRights rights;
    private final KeptRights kept;
    private final Refusals refusals;
    private final EstateTimer timer = new EstateTimer();

    RightsWatcher(EstateRights rights, KeptRights kept, Refusals refusals) {
        this.rights = rights;
        this.kept = kept;
        this.refusals = refusals;
    }

    @Override
    public void look(EstateState estate, CityClusterSpec city) {
        EstateKey key = estate.key();
        if (!timer.isDue(estate)) {
            return;
        }
        var policy = key.whose();
        Optional<String> missing = rights.missing(key.namespace());
        if (missing.isPresent()) {

            refusals.refused(policy, new Refusal(WHAT, missing.get(), true));
        } else {
            refusals.taken(policy, WHAT);
            kept.keep(key.namespace(), estate::stopped);
            timer.dueIn(estate, AGAIN);
        }
    }
}
