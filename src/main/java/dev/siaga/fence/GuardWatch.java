package dev.siaga.fence;

import dev.siaga.estate.EstateRegistry;
import dev.siaga.operator.Watched;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import jakarta.inject.Singleton;

/**
 * Has the guard look at once when somebody changes what it consists of: a city that loses its power before that is put right comes back
 * unguarded. A watch may break without a word, so the guard looks from time to time all the same.
 */
@Singleton
public class GuardWatch {
    private final KubernetesClient client;
    private final EstateRegistry estates;
    private final Guard guard;

    GuardWatch(KubernetesClient client, EstateRegistry estates, Guard guard) {
        this.client = client;
        this.estates = estates;
        this.guard = guard;
    }

    /** Doesn't wait for the API server, and goes on trying. */
    public void start() {
        var admission = client.admissionRegistration().v1();
        Guard.SHARED.forEach(
                name -> watch(admission.validatingAdmissionPolicies().withName(name)));
        watch(admission.validatingAdmissionPolicyBindings());
    }

    private <T extends HasMetadata> void watch(Informable<T> parts) {
        new Watched<>(parts, Watched.handler(this::changed, this::changed));
    }

    private void changed(HasMetadata part) {
        String name = part.getMetadata().getName();
        if (Guard.SHARED.contains(name)) {
            guard.sharedChanged();
            estates.all().forEach(estate -> estate.guard().changed());
        } else {
            estates.all().stream()
                    .filter(estate -> name.equals(estate.key().bindingName()))
                    .forEach(estate -> estate.guard().changed());
        }
    }
}
