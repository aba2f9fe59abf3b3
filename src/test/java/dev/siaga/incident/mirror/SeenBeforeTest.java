package dev.siaga.incident.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.operator.Shard;
import dev.siaga.rules.incident.Keeping;
import dev.siaga.rules.incident.Keeping.Kept;
import dev.siaga.rules.incident.Keeping.Local;
import dev.siaga.rules.incident.Keeping.Sight;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An operator ends, something happens to its incidents, and the next one starts while the quorum still keeps them in this city's name. */
@EnableKubernetesMockClient(crud = true, https = false)
class SeenBeforeTest {
    private static KubernetesClient client;

    @Test
    void what_is_deleted_while_no_operator_runs_stays_deleted() {
        LocalIncidents first = new LocalIncidents(memory().read());
        first.look(List.of(incident("a"), incident("b")));
        memory().write(first.seen());

        LocalIncidents next = new LocalIncidents(memory().read());
        next.look(List.of(incident("b")));

        assertEquals(Local.DELETED, next.state("a"));
        assertEquals(new Keeping.Forget(), decision(next.state("a")));
        assertEquals(new Keeping.Recreate(), decision(next.state("another")), "a city that was set back gets it again");
    }

    @Test
    void the_memory_follows_and_keeps_the_latest_thousand() {
        SeenBefore memory = memory();
        memory.write(List.of("a", "b"));
        memory.write(List.of("b"));
        assertEquals(Set.of("b"), memory().read());

        memory.write(IntStream.range(0, 1500).mapToObj(Integer::toString).toList());

        Set<String> kept = memory().read();
        assertEquals(1000, kept.size());
        assertEquals("1499", List.copyOf(kept).getLast());
    }

    private static Keeping decision(Local local) {
        return Keeping.decide(
                Optional.of(new Kept("jakarta", "jakarta", false)),
                local,
                new Sight("jakarta", List.of("jakarta", "bandung"), Optional.empty(), Set.of("jakarta"), Set.of()));
    }

    private static SeenBefore memory() {
        return new SeenBefore(client, Shard.DEFAULT, "siaga-system");
    }

    private static Incident incident(String uid) {
        Incident incident = new Incident();
        incident.getMetadata().setName(uid);
        incident.getMetadata().setUid(uid);
        return incident;
    }
}
