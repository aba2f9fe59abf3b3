package dev.siaga.adapter.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantBindingsTest {
    @ParameterizedTest
    @CsvSource({
        "orders, X-Scope-OrgID, team-a, true",
        "orders, X-Scope-OrgID, orders|shared, true",
        "shop, X-Scope-OrgID, team-a, false",
        "shop, x-scope-orgid, orders, false",
        "shop, X-Scope-OrgID, shop|orders, false",
        "shop, X-Scope-OrgID, NAMESPACE, false",
        "shop, X-Other, orders, true"
    })
    void a_namespace_names_only_its_own_tenants(String namespace, String header, String value, boolean allowed) {
        var bindings = new TenantBindings(List.of("orders=team-a", "*=shared", "*=NAMESPACE"));

        assertEquals(allowed, bindings.refusal(access(namespace, header, value)).isEmpty());
    }

    @Test
    void without_bindings_nothing_is_refused() {
        assertEquals(
                Optional.empty(), new TenantBindings(List.of()).refusal(access("shop", "X-Scope-OrgID", "orders")));
    }

    @Test
    void a_wrong_binding_names_the_setting() {
        var wrong = assertThrows(IllegalArgumentException.class, () -> new TenantBindings(List.of("orders")));

        assertTrue(wrong.getMessage().startsWith("siaga.prometheus.tenants: 'orders'"));
    }

    private static PrometheusAccess access(String namespace, String header, String value) {
        return new PrometheusAccess(List.of(), Optional.empty(), Optional.empty(), Map.of(header, value), namespace);
    }
}
