package dev.siaga.patroni;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.patroni.MemberStatus;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.patroni.Retention;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.city.Watcher;
import dev.siaga.engine.Polls;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.StallSight;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Stall;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds members that receive no WAL, and whether their source still keeps it. The primary's city tells the others what
 * it keeps when one of them is behind. While all stream, nobody is asked anything.
 */
@Singleton
class StallWatcher implements Watcher {
    private final PatroniClient patroni;
    private final PatroniMembers members;
    private final PatroniAnnotations notes;
    private final AgentClient agents;

    StallWatcher(PatroniClient patroni, PatroniMembers members, PatroniAnnotations notes, AgentClient agents) {
        this.patroni = patroni;
        this.members = members;
        this.notes = notes;
        this.agents = agents;
    }

    @Override
    public void look(EstateState estate, CityClusterSpec city) {
        if (estate.local().cloudNativePg()) {
            return;
        }
        Snapshot s = estate.snapshot(estate.clock().now());
        if (s.permit() instanceof Permit.Recloning) {
            return; // what was seen last tells why
        }
        StallSight sight = estate.replication().stalls();
        Optional<Lsn> byPrimary = Polls.oldestWalOfPrimary(estate, s);
        Optional<Lsn> rewound = sight.rewound(byPrimary).filter(_ -> byPrimary.isPresent());
        s.observation()
                .leading()
                .ifPresentOrElse(leader -> look(estate, s, leader, byPrimary), () -> leaderless(estate, s, rewound));
        estate.health()
                .stalled(sight.stalls().stream()
                        .filter(stall -> stall.worthTelling(s.estate().timing()))
                        .map(stall -> stall.place().member())
                        .toList());
    }

    private void look(EstateState estate, Snapshot s, Member.Running leader, Optional<Lsn> byPrimary) {
        Map<String, MemberStatus> said = suspicious(s) ? ask(estate, s.observation()) : Map.of();
        List<Stall.Place> places = said.entrySet().stream()
                .flatMap(answer -> place(s, leader, answer.getKey(), answer.getValue()).stream())
                .toList();
        boolean awaited = anotherCityIsBehind(s, leader);
        Optional<Retention> retention =
                awaited || !places.isEmpty() ? notes.retention(estate.local(), leader.name()) : Optional.empty();
        retention.ifPresent(known -> estate.members().starts().replay().delayed(known.delayed()));
        Optional<Lsn> kept = retention.flatMap(known -> oldestWal(estate, leader, known));

        boolean wanted = retention.filter(known -> !known.delayed()).isEmpty()
                || said.values().stream().anyMatch(MemberStatus::replayPaused);
        estate.replication().stalls().seen(places, place -> place.leads() ? byPrimary : kept, wanted);
        estate.health().keepsWal(kept.filter(_ -> awaited));
    }

    /**
     * The slots only give an estimate. Patroni replaces a slot that has lost its WAL, and the member's next connection
     * moves the new slot back to WAL that is gone. An agent reads which files there are.
     */
    private Optional<Lsn> oldestWal(EstateState estate, Member.Running leader, Retention bySlots) {
        Optional<Pod> withAgent = members.pod(estate.local(), leader.name()).filter(AgentClient::hasAgent);
        try {
            return withAgent.isPresent() ? agents.database(withAgent.get()).oldestWal() : bySlots.from();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static void leaderless(EstateState estate, Snapshot s, Optional<Lsn> rewound) {
        List<Stall.Place> places = rewound
                .filter(_ -> s.observation().onlyStarts())
                .map(position -> {
                    String any = s.observation().members().getFirst().name();
                    return new Stall.Place(any, position, any, s.permit().epoch(), Stall.Kind.REWOUND);
                })
                .stream()
                .toList();
        estate.replication().stalls().seen(places, Set.copyOf(places));
        estate.health().keepsWal(Optional.empty());
    }

    private static boolean suspicious(Snapshot s) {
        return !s.streams().stalls().isEmpty()
                || standbys(s.observation()).stream().anyMatch(member -> !member.streaming());
    }

    private static List<Member.Running> standbys(Observation seen) {
        return seen.members().stream()
                .filter(member -> member.running(Member.Role.REPLICA) || member.running(Member.Role.STANDBY_LEADER))
                .map(Member.Running.class::cast)
                .toList();
    }

    /** The usual look estimates how far a replica is, and doesn't tell how it replays. */
    private Map<String, MemberStatus> ask(EstateState estate, Observation seen) {
        Map<String, MemberStatus> said = new LinkedHashMap<>();
        for (Member standby : standbys(seen)) {
            members.member(estate.local(), standby.name())
                    .flatMap(member -> patroni.status(member).asOptional())
                    .filter(status -> status.running()
                            && status.patroni().is(estate.local().scope(), standby.name()))
                    .ifPresent(status -> said.put(standby.name(), status));
        }
        return said;
    }

    /** Each vain try looks like a stream for a moment. So a stall ends only when the member has received something. */
    private static Optional<Stall.Place> place(Snapshot s, Member.Running leader, String name, MemberStatus said) {
        Optional<Stall.Place> place = said.streams()
                ? s.streams().stalls().stream()
                        .map(Stall::place)
                        .filter(known -> known.member().equals(name))
                        .filter(known -> said.position().equals(Optional.of(known.position())))
                        .findFirst()
                : said.position()
                        .map(position -> new Stall.Place(
                                name,
                                position,
                                leader.name(),
                                s.permit().epoch(),
                                said.restores() ? Stall.Kind.RESTORES : Stall.Kind.RUNS));
        // An archive brings only whole segments.
        return place.filter(at -> at.leads()
                || leader.position().aheadOf(at.position())
                        > (at.kind() == Stall.Kind.RESTORES ? Retention.SEGMENT : 0));
    }

    /** A city in which no member runs tells the position zero. */
    private static boolean anotherCityIsBehind(Snapshot s, Member.Running leader) {
        return leader.role() == Member.Role.PRIMARY
                && s.quorum() instanceof Quorum.Reachable q
                && q.heartbeats().values().stream()
                        .anyMatch(b -> !b.city().equals(s.self())
                                && leader.position().aheadOf(b.position()) > Retention.SEGMENT);
    }
}
