package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.PatroniIdentity;
import dev.siaga.adapter.patroni.Role;
import dev.siaga.rules.failover.model.Member;
import io.fabric8.kubernetes.api.model.ContainerState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status of the Pod {@code a} names an address that another Pod has by now. */
class StrangersTest extends ObservedCity {
    private static final PatroniIdentity STRANGER = new PatroniIdentity("4.1.5", "billing-db", "billing-db-0");

    @ParameterizedTest
    @CsvSource({"billing-db, billing-db-0", "billing-db, a", "orders-db, b"})
    void what_another_patroni_says_proves_nothing_about_the_member(String scope, String name) {
        patroni.leading = Role.REPLICA;
        patroni.others.put("a", new PatroniIdentity("4.1.5", scope, name));

        observer.poll(jakarta);

        assertEquals(
                "another Patroni answers at its address: %s of the cluster %s".formatted(name, scope),
                assertInstanceOf(Member.Silent.class, first()).why());
        assertFalse(jakarta.observation().certainlyReadOnly());
    }

    @Test
    void a_patroni_that_tells_no_name_is_known_by_its_cluster() {
        patroni.others.put("a", new PatroniIdentity("3.2.0", "orders-db", ""));

        observer.poll(jakarta);

        assertTrue(first().writes());
    }

    @Test
    void its_configuration_is_not_taken_for_the_clusters() {
        patroni.others.put("a", STRANGER);

        observer.poll(jakarta);
        assertEquals(Optional.empty(), jakarta.observation().settings());

        asked.clear();
        observer.poll(jakarta);
        assertTrue(jakarta.observation().settings().isPresent());
        assertFalse(asked.contains("config a"), asked::toString);
    }

    @Test
    void no_change_goes_there_until_the_member_itself_answers() {
        patroni.others.put("a", STRANGER);
        observer.poll(jakarta);
        assertEquals(List.of("b"), reachable());

        patroni.answers = false;
        observer.poll(jakarta);
        assertEquals(List.of("b"), reachable());

        patroni.answers = true;
        patroni.others.clear();
        observer.poll(jakarta);
        assertEquals(List.of("a", "b"), reachable());
    }

    @Test
    void a_change_goes_to_a_silent_member_last_and_never_to_a_pod_in_which_nothing_runs() {
        patroni.answers = false;
        observer.poll(jakarta);
        assertEquals(List.of("b", "a"), reachable());

        pods.getFirst().getStatus().getContainerStatuses().getFirst().setState(new ContainerState());
        assertEquals(List.of("b"), reachable());
    }

    private Member first() {
        return jakarta.observation().members().getFirst();
    }

    private List<String> reachable() {
        return members.reachable(jakarta).stream()
                .map(member -> member.address().getHost())
                .toList();
    }
}
