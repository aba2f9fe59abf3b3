package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.authorization.v1.ResourceRule;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What an API server's list of rights leaves out of those that an estate needs. */
class EstateRightsTest {
    private static final List<PolicyRule> NEEDED = List.of(
            new PolicyRuleBuilder()
                    .withApiGroups("")
                    .withResources("pods")
                    .withVerbs("list", "delete")
                    .build(),
            new PolicyRuleBuilder()
                    .withApiGroups("discovery.k8s.io")
                    .withResources("endpointslices")
                    .withVerbs("patch")
                    .build());

    @Test
    void without_a_binding_all_is_missing() {
        assertEquals(
                List.of("list pods", "delete pods", "patch endpointslices"), EstateRights.missing(NEEDED, List.of()));
    }

    @Test
    void rights_may_come_from_several_roles_and_by_wildcards() {
        assertEquals(
                List.of(),
                EstateRights.missing(
                        NEEDED,
                        List.of(given("", "pods", "list"), given("", "*", "delete"), given("*", "*", "patch"))));
    }

    @Test
    void a_right_to_one_object_or_of_another_group_is_not_enough() {
        ResourceRule one = new ResourceRuleBuilder(given("", "pods", "*"))
                .withResourceNames("orders-db-0")
                .build();

        assertEquals(
                List.of("list pods", "delete pods", "patch endpointslices"),
                EstateRights.missing(NEEDED, List.of(one, given("", "endpointslices", "patch"))));
    }

    @Test
    void a_right_to_named_objects_is_enough_where_only_those_are_needed() {
        List<PolicyRule> named = List.of(new PolicyRuleBuilder(NEEDED.getLast())
                .withResourceNames("one", "two")
                .build());
        var some = new ResourceRuleBuilder(given("*", "*", "patch"));

        assertEquals(List.of(), EstateRights.missing(named, List.of(some.build())));
        assertEquals(
                List.of(),
                EstateRights.missing(
                        named, List.of(some.withResourceNames("two", "one").build())));
        assertEquals(
                List.of("patch endpointslices"),
                EstateRights.missing(
                        named, List.of(some.withResourceNames("one").build())));
    }

    private static ResourceRule given(String group, String resource, String verb) {
        return new ResourceRuleBuilder()
                .withApiGroups(group)
                .withResources(resource)
                .withVerbs(verb)
                .build();
    }
}
