package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.lab.City;
import dev.siaga.lab.HouseRule;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rule of the house refuses the Services that Siaga writes. Then the primary city is cut off. */
@Tag("slow")
class RefusedServiceIT extends FaultScenario {
    @Test
    @Fault("refused-service")
    void refused_services_hold_up_no_failover_and_are_told_until_the_rule_is_gone() {
        List<HouseRule> rules = City.ALL.stream()
                .map(city -> HouseRule.refusing(client(city), Estate.NAMESPACE, "services"))
                .toList();
        City.ALL.forEach(this::changeService);
        City.ALL.forEach(city -> awaitApplied(city, "False"));

        faultBegins();
        lab().cutOff(old().name());
        City primary = takenOver("refused-service");

        lab().healAll();
        assertEquals(primary, running().settle(), "the city that came back stays standby");
        running().awaitWrites(City.ALL, PATIENCE);
        City.ALL.forEach(city -> awaitApplied(city, "False"));
        rules.forEach(HouseRule::close);
        City.ALL.forEach(city -> awaitApplied(city, "True"));
    }

    /** Siaga writes only a Service that lacks something of its own. */
    private void changeService(City city) {
        client(city)
                .services()
                .inNamespace(Estate.NAMESPACE)
                .withName("orders-rw")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"labels\": {\"siaga.dev/policy\": null}}}");
    }

    private void awaitApplied(City city, String expected) {
        running()
                .until(
                        "Applied=" + expected + " in " + city,
                        PATIENCE,
                        () -> applied(city).filter(expected::equals).isPresent());
    }

    private Optional<String> applied(City city) {
        return status(city).map(FailoverPolicyStatus::conditions).orElse(List.of()).stream()
                .filter(condition -> condition.getType().equals("Applied"))
                .map(Condition::getStatus)
                .findFirst();
    }
}
