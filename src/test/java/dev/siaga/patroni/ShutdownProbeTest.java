package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.siaga.adapter.patroni.PatroniAccess;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.adapter.patroni.Reported;
import dev.siaga.adapter.postgres.Listening;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Patroni says that it is stopping the primary of a planned move. */
class ShutdownProbeTest {
    private static final Permit.Primary PERMIT =
            new Permit.Primary(1, Instant.now().plusSeconds(60));
    private static final Member STOPPING = Reported.stopped("a", "stopping", Optional.of(Member.Role.PRIMARY));
    private static final Member OVER = Reported.stopped("a", "stopped", Optional.of(Member.Role.PRIMARY));
    private static final Member PRIMARY = GivenEstate.runs(Member.Role.PRIMARY);

    private final List<String> asked = new ArrayList<>();
    private final EstateState estate = GivenEstate.heard(Map.of());
    private Listening answer = Listening.YES;
    private final ShutdownProbe end = new ShutdownProbe((host, port) -> {
        asked.add(host + " " + port);
        return answer;
    });

    @BeforeEach
    void a_move_is_under_way() {
        estate.permitSeen(PERMIT.handing(Optional.of(Instant.now())));
    }

    @Test
    void it_has_ended_once_its_database_listens_no_more() {
        judged(PRIMARY);
        assertSame(STOPPING, judged(STOPPING));

        answer = Listening.NO;
        assertEquals(OVER, judged(STOPPING));
        assertEquals(List.of("10.0.0.7 5433", "10.0.0.7 5433", "10.0.0.7 5433"), asked);
    }

    @ParameterizedTest
    @EnumSource(names = {"NO", "UNKNOWN"})
    void a_refusal_proves_nothing_where_the_database_was_never_reached(Listening before) {
        answer = before;
        judged(PRIMARY);

        answer = Listening.NO;
        assertSame(STOPPING, judged(STOPPING));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"conn_url\":7}",
                "{\"conn_url\":\"postgres://10.0.0.7:70000/\"}",
                "{\"conn_url\":\"% %\"}",
                "no"
            })
    void nor_is_anybody_asked_where_patroni_doesnt_say_at_which_port_it_listens(String record) {
        end.judged(estate, pod(record), member(), PRIMARY);

        assertEquals(List.of(), asked);
    }

    @Test
    void that_holds_once_the_permit_says_standby() {
        judged(PRIMARY);
        answer = Listening.NO;
        estate.permitSeen(new Permit.Standby(1));

        assertEquals(OVER, judged(STOPPING));
    }

    @Test
    void outside_of_a_move_nobody_is_asked() {
        judged(PRIMARY);
        asked.clear();
        estate.permitSeen(PERMIT);

        assertSame(PRIMARY, judged(PRIMARY));
        assertSame(STOPPING, judged(STOPPING));
        assertEquals(List.of(), asked);
    }

    private Member judged(Member seen) {
        return end.judged(estate, pod("{\"conn_url\":\"postgres://10.0.0.7:5433/postgres\"}"), member(), seen);
    }

    private static PatroniMember member() {
        return new PatroniMember(
                URI.create("http://10.0.0.7:8008"), new PatroniAccess(Optional.empty(), Optional.empty()));
    }

    private static Pod pod(String record) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("a")
                .addToAnnotations("status", record)
                .endMetadata()
                .build();
    }
}
