package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.adapter.patroni.GivenSettings;
import dev.siaga.adapter.patroni.PatroniAccess;
import dev.siaga.adapter.patroni.PatroniAnswer;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.TurnedClock;
import dev.siaga.patroni.PatroniMembers;
import dev.siaga.patroni.PatroniParts;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.WaitOrder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Clients and the other cities find a new primary by a label that Patroni writes in its loop, and it would rest between two loops. */
class NewPrimaryTest {
    private static final String MEMBER = "orders-db-0";

    private final TurnedClock clock = new TurnedClock();
    private final EstateState jakarta = GivenEstate.at(clock);
    private final List<String> woken = new ArrayList<>();
    private String written = "standby_leader";

    @Test
    void patroni_goes_on_at_once_until_it_has_said_that_its_member_is_promoted() {
        seen(Member.Role.PROMOTING);

        waits();
        waits();
        written = "promoted";
        waits();

        assertEquals(List.of(MEMBER, MEMBER), woken);
    }

    @Test
    void nobody_wakes_a_standby() {
        seen(Member.Role.STANDBY_LEADER);

        waits();

        assertEquals(List.of(), woken);
    }

    private void waits() {
        acts().execute(
                        jakarta,
                        jakarta.reading(),
                        new Hold(Reason.AWAITING_LOCAL_PRIMARY, "no running primary yet", WaitOrder.PUBLISH_PRIMARY));
    }

    private void seen(Member.Role role) {
        Member member = new Member.Running(
                MEMBER,
                "10.0.0.1",
                role,
                1,
                new Lsn(1000),
                false,
                Optional.empty(),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
        jakarta.observed(new Observation.Observed(clock.now(), List.of(member), Optional.empty(), Duration.ZERO));
    }

    private DecisionExecutor acts() {
        PatroniClient patroni = new PatroniClient(GivenSettings.ANY) {
            @Override
            public PatroniAnswer<PatroniConfig> patch(PatroniMember member, ConfigPatch patch) {
                woken.add(member.name().orElseThrow());
                return new PatroniAnswer.Conflict<>("nothing was to be changed");
            }
        };
        var parts = new PatroniParts();
        parts.client = patroni;
        parts.members = members();
        return new DecisionExecutor(null, null, parts.engines(), null, null);
    }

    private PatroniMembers members() {
        return new PatroniMembers(null, null) {
            @Override
            public Optional<List<Pod>> pods(LocalCity city) {
                return Optional.of(List.of(new PodBuilder()
                        .withNewMetadata()
                        .withName(MEMBER)
                        .withAnnotations(Map.of("status", "{\"role\":\"" + written + "\",\"state\":\"running\"}"))
                        .endMetadata()
                        .build()));
            }

            @Override
            public Optional<PatroniMember> member(LocalCity city, Pod pod) {
                return Optional.of(new PatroniMember(
                        URI.create("http://10.0.0.1:8008"),
                        new PatroniAccess(Optional.empty(), Optional.empty()),
                        Optional.of(pod.getMetadata().getName())));
            }
        };
    }
}
