package dev.siaga.adapter.prometheus;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which tenants of a shared Mimir or Cortex each namespace may name. Without any binding, every namespace may name every tenant. */
final class TenantBindings {
    private static final String HEADER = "X-Scope-OrgID";
    private static final String EVERY_NAMESPACE = "*";
    private static final String OWN_NAME = "NAMESPACE";

    private record Binding(String namespace, String tenant) {
        boolean allows(String asking, String named) {
            return (namespace.equals(EVERY_NAMESPACE) || namespace.equals(asking))
                    && named.equals(tenant.equals(OWN_NAME) ? asking : tenant);
        }
    }

    private final List<Binding> bindings;

    TenantBindings(List<String> entries) {
        bindings = entries.stream().map(TenantBindings::binding).toList();
    }

    private static Binding binding(String entry) {
        String[] parts = entry.strip().split("\\s*=\\s*");
        if (parts.length != 2 || parts[0].isEmpty()) {
            throw new IllegalArgumentException(
                    "siaga.prometheus.tenants: '%s' is no binding: write it as orders=tenant-1".formatted(entry));
        }
        return new Binding(parts[0], parts[1]);
    }

    /** One header may name several tenants, with a bar between them. */
    Optional<String> refusal(PrometheusAccess access) {
        return access.headers().entrySet().stream()
                .filter(header -> !bindings.isEmpty() && header.getKey().equalsIgnoreCase(HEADER))
                .flatMap(header -> Stream.of(header.getValue().split("\\|", -1)))
                .filter(tenant -> bindings.stream().noneMatch(binding -> binding.allows(access.namespace(), tenant)))
                .findFirst()
                .map(tenant ->
                        "the namespace %s may not use the tenant '%s' in prometheus.headers: name its own, or ask the administrator to add it to SIAGA_PROMETHEUS_TENANTS"
                                .formatted(access.namespace(), tenant));
    }
}
