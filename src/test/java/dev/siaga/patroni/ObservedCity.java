package dev.siaga.patroni;

import dev.siaga.adapter.patroni.PatroniAccess;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.adapter.postgres.Listening;
import dev.siaga.city.NoNodes;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.simulation.CallersThread;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A city with the members {@code a} and {@code b}, and who looks at them. */
abstract class ObservedCity {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final PatroniAccess OPEN = new PatroniAccess(Optional.empty(), Optional.empty());

    List<Pod> pods = List.of(pod("a", "primary", 1), pod("b", "replica", 1));

    final TurnedClock clock = new TurnedClock(NOON);
    final AnsweringPatroni patroni = new AnsweringPatroni(clock);
    final List<String> asked = patroni.asked;

    final EstateState jakarta = GivenEstate.at(clock);
    final PatroniMembers members = new Members();
    final PatroniPoller observer = new PatroniPoller(
            patroni,
            members,
            new PatroniAnnotations(null),
            new NoNodes(),
            (_, _) -> Listening.YES,
            new CallersThread());

    static Pod pod(String name, String role, long position) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withUid(name)
                .withCreationTimestamp(NOON.toString())
                .addToAnnotations(
                        "status",
                        "{\"state\":\"running\",\"role\":\"%s\",\"timeline\":1,\"xlog_location\":%d}"
                                .formatted(role, position))
                .endMetadata()
                .withNewSpec()
                .withNodeName("node")
                .endSpec()
                .withNewStatus()
                .withPodIP("10.0.0.1")
                .addNewContainerStatus()
                .withNewState()
                .withNewRunning()
                .endRunning()
                .endState()
                .endContainerStatus()
                .endStatus()
                .build();
    }

    private final class Members extends PatroniMembers {
        Members() {
            super(null, null);
        }

        @Override
        public Optional<List<Pod>> pods(LocalCity city) {
            return Optional.of(pods);
        }

        @Override
        public List<Member> vanished(LocalCity city) {
            return List.of();
        }

        @Override
        public Optional<PatroniMember> member(LocalCity city, Pod pod) {
            return Optional.of(
                    new PatroniMember(URI.create("http://" + pod.getMetadata().getName()), OPEN));
        }
    }
}
