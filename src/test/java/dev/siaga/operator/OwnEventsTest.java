package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.ServiceSLO;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OwnEventsTest {
    private final Set<String> measured = new HashSet<>();
    private final OwnEvents<ServiceSLO> events =
            new OwnEvents<>(gone -> measured.remove(gone.getMetadata().getName()));

    @Test
    void a_turn_that_ends_after_the_deletion_leaves_nothing() {
        events.turn(api("first"), () -> {
            events.onResourceDeleted(api("first"));
            return measured.add("api");
        });

        assertEquals(Set.of(), measured);
    }

    @Test
    void the_next_one_of_that_name_keeps_what_its_turns_leave() {
        events.onResourceDeleted(api("first"));

        events.turn(api("second"), () -> measured.add("api"));

        assertEquals(Set.of("api"), measured);
    }

    @Test
    void only_a_change_of_the_uid_is_a_deletion() {
        measured.add("api");
        events.onResourceUpdated(api("first"), api("first"));
        events.onResourceUpdated(api("first"), null);
        assertEquals(Set.of("api"), measured);

        events.onResourceUpdated(api("second"), api("first"));

        assertEquals(Set.of(), measured);
    }

    private static ServiceSLO api(String uid) {
        var slo = new ServiceSLO();
        slo.getMetadata().setName("api");
        slo.getMetadata().setUid(uid);
        return slo;
    }
}
