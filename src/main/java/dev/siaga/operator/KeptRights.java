package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Keeps the RoleBinding by which the operator works in a namespace, until its estate is let go. The RoleBinding is
 * deleted together with the policy, or with the namespace. Without it nobody could remove the permit's finalizer, and
 * the deletion would never end.
 */
@Singleton
public class KeptRights {
    private static final String FINALIZER = "siaga.dev/rights";

    /** As {@code kubectl siaga init} and the Helm chart call it. {@code config/rbac} allows no other name. */
    private static final List<String> NAMES = List.of("siaga-estates", "siaga-helm");

    private final KubernetesClient client;

    KeptRights(KubernetesClient client) {
        this.client = client;
    }

    /**
     * An operator with rights in all namespaces keeps nothing.
     *
     * @param leaving whether the estate is being let go: nobody might release what is kept then
     */
    public void keep(String namespace, BooleanSupplier leaving) {
        if (!everywhere()) {
            NAMES.forEach(name -> change(
                    namespace,
                    name,
                    found -> !leaving.getAsBoolean() && !found.isMarkedForDeletion() && found.addFinalizer(FINALIZER)));
        }
    }

    public void release(String namespace) {
        try {
            NAMES.forEach(name -> change(namespace, name, found -> found.removeFinalizer(FINALIZER)));
        } catch (KubernetesClientException e) {
            // The rights end with the first one that goes. And who never had the right has kept nothing.
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
        }
    }

    private void change(String namespace, String name, Predicate<RoleBinding> changed) {
        RoleBinding found = client.rbac()
                .roleBindings()
                .inNamespace(namespace)
                .withName(name)
                .get();
        if (found != null && changed.test(found)) {
            client.resource(found).update();
        }
    }

    private boolean everywhere() {
        var review = new SelfSubjectAccessReviewBuilder()
                .withNewSpec()
                .withNewResourceAttributes()
                .withGroup("coordination.k8s.io")
                .withResource("leases")
                .withVerb("delete")
                .endResourceAttributes()
                .endSpec()
                .build();
        return Boolean.TRUE.equals(client.authorization()
                .v1()
                .selfSubjectAccessReview()
                .create(review)
                .getStatus()
                .getAllowed());
    }
}
