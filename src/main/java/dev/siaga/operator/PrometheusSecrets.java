package dev.siaga.operator;

import dev.siaga.adapter.prometheus.PrometheusAccess;
import dev.siaga.adapter.prometheus.PrometheusAccess.Authentication;
import dev.siaga.api.v1alpha1.ServiceSLOSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/** How Prometheus lets us in: what the Secrets hold that a manifest names, read again every minute. */
@Singleton
public class PrometheusSecrets {

    /** A way in, or the Secret or key that is missing for it. */
    public sealed interface Access {
        record Granted(PrometheusAccess access) implements Access {}

        record Denied(String why) implements Access {}
    }

    /** {@code authority}: only that is read of it. */
    private record Name(String namespace, String name, boolean authority) {}

    private final KubernetesClient client;
    private final SecretCache<Name, Map<String, String>> secrets = new SecretCache<>(System::nanoTime);

    public PrometheusSecrets(KubernetesClient client) {
        this.client = client;
    }

    public Access of(String namespace, ServiceSLOSpec.Prometheus prometheus) {
        try {
            Optional<Authentication> token = secret(namespace, prometheus.bearerSecret())
                    .map(name -> Authentication.bearer(value(name, "token")));
            Optional<Authentication> password = secret(namespace, prometheus.basicSecret())
                    .map(name -> Authentication.basic(value(name, "username"), value(name, "password")));
            return new Access.Granted(new PrometheusAccess(
                    prometheus.urls().stream().map(URI::create).toList(),
                    token.or(() -> password),
                    Optional.ofNullable(prometheus.caSecret())
                            .map(name -> value(new Name(namespace, name, true), "ca.crt")),
                    Optional.ofNullable(prometheus.headers()).orElseGet(Map::of),
                    namespace));
        } catch (NamedSecrets.Unreadable | IllegalArgumentException e) {
            return new Access.Denied(e.getMessage());
        }
    }

    private static Optional<Name> secret(String namespace, String name) {
        return Optional.ofNullable(name).map(n -> new Name(namespace, n, false));
    }

    private String value(Name name, String key) {
        NamedSecrets named = new NamedSecrets(client, name.namespace(), Purpose.PROMETHEUS);
        Map<String, String> texts =
                secrets.get(name, () -> name.authority() ? named.authority(name.name()) : named.texts(name.name()));
        return NamedSecrets.text(name.name(), texts, key);
    }
}
