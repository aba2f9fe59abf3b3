package dev.siaga.patroni;

import dev.siaga.adapter.patroni.Maker;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.adapter.postgres.PostgresProbe;
import dev.siaga.city.ApiRoad;
import dev.siaga.city.CityNodes;
import dev.siaga.engine.Polls;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PollSchedule.FullPoll;
import dev.siaga.operator.Scheduler;
import dev.siaga.patroni.MemberPoller.Result;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * Looks at the own city's Patroni members of one estate: while nothing is under way, at whoever leads them. The settings are read before the members, so that a look that shows a standby
 * configuration and only recovering members proves that none of them will be promoted.
 */
@Singleton
public class PatroniPoller {
    /** What all members said, and one of them for all. */
    private record Answers(List<Result> looks, Optional<Observation.Settings> configured) {}

    private static final Duration PATIENCE = Duration.ofMillis(300);

    private final PatroniClient patroni;
    private final PatroniMembers members;
    private final MemberPoller question;
    private final PatroniAnnotations notes;
    private final CityNodes nodes;
    private final ExecutorService threads;

    @Inject
    PatroniPoller(
            PatroniClient patroni,
            PatroniMembers members,
            PatroniAnnotations notes,
            CityNodes nodes,
            PostgresProbe probe,
            Scheduler scheduler) {
        this(patroni, members, notes, nodes, (host, port) -> probe.listens(host, port, PATIENCE), scheduler.threads());
    }

    /** With threads of the caller's, in which the members are asked. */
    public PatroniPoller(
            PatroniClient patroni,
            PatroniMembers members,
            PatroniAnnotations notes,
            CityNodes nodes,
            ShutdownProbe.Question databases,
            ExecutorService threads) {
        this.patroni = patroni;
        this.members = members;
        this.question = new MemberPoller(patroni, members, new ShutdownProbe(databases));
        this.notes = notes;
        this.nodes = nodes;
        this.threads = threads;
    }

    /** Whether a poll would ask the leader alone. It never blocks. */
    public boolean leaderIsEnough(EstateState estate) {
        return members.pods(estate.local())
                .flatMap(pods -> LeaderPoll.enough(estate, pods, estate.clock().now()))
                .isPresent();
    }

    /** Nothing was seen while it isn't known which members there are. */
    public void poll(EstateState estate) {
        Instant at = estate.clock().now();
        long number = estate.members().beginPoll();
        members.pods(estate.local())
                .ifPresent(pods -> LeaderPoll.enough(estate, pods, at)
                        .ifPresentOrElse(
                                leader -> poll(estate, pods, leader, at, number),
                                () -> pollAll(estate, pods, Optional.empty(), number)));
    }

    /** The configuration says how long the fence takes, which the next renewal tells others. */
    private void poll(EstateState estate, List<Pod> pods, LeaderPoll glance, Instant at, long number) {
        Optional<Future<Optional<PatroniConfig>>> configured = members.member(estate.local(), glance.pod())
                .map(leader -> threads.submit(() -> patroni.config(leader).asOptional()));
        Result leader = answer(threads.submit(() -> question.ask(estate, pods, glance.pod())), glance.pod());
        Optional<Observation.Observed> seen = glance.seen(leader, at)
                .filter(_ -> configured
                        .filter(asked -> !told(asked)
                                .map(config -> settings(config, pods))
                                .equals(Optional.of(glance.by().configured())))
                        .isEmpty());
        if (seen.isEmpty()) {
            pollAll(estate, pods, Optional.of(leader).filter(poll -> poll.member() instanceof Member.Silent), number);
            return;
        }
        if (!estate.members().finishPoll(number)) {
            return;
        }
        estate.members().resetPrimaryTimer();
        estate.schedule().polledLeader(glance.by());
        estate.observed(seen.get());
        nodes.placement(estate.local(), pods, seen.get().members()).ifPresent(estate.health()::placed);
    }

    /** @param silent the leader, if it has just been asked and didn't answer: nobody waits for it a second time */
    private void pollAll(EstateState estate, List<Pod> pods, Optional<Result> silent, long number) {
        long began = estate.clock().nanoTime();
        Instant at = estate.clock().now();
        Optional<Maker> maker = members.maker(estate.local());
        estate.health().madeBy(maker);
        Answers answers = ask(estate, pods, silent);
        List<Result> looks = answers.looks();
        List<Member> seen =
                inSwitchover(estate, looks.stream().map(Result::member).toList());
        Optional<Observation.Settings> settings = answers.configured()
                .map(s -> maker.filter(m -> m.moves() != Maker.Moves.BY_PATRONI).isPresent() ? s.awaitingByOthers() : s)
                .map(c -> c.measured(MemberSummary.skew(looks), MemberSummary.oldestVersion(looks)));
        if (!estate.members().finishPoll(number)) {
            return;
        }

        estate.members().agents().polled(pods.stream().map(Polls::memberPod).toList(), seen);
        Observation.Observed observation =
                new Observation.Observed(at, seen, settings, Polls.recordPrimary(estate, seen));
        estate.observed(observation);
        estate.schedule().polledAll(answers.configured().map(known -> new FullPoll(began, pods, known)));
        followTimeline(estate, observation);
        nodes.placement(estate.local(), pods, seen).ifPresent(estate.health()::placed);
    }

    /** It matters only while Siaga may choose between the replicas: where commits wait, and for each new epoch. */
    private List<Member> inSwitchover(EstateState estate, List<Member> seen) {
        boolean chooses = estate.permit() instanceof Permit.Primary
                && !estate.observation().standsBy()
                && seen.stream().noneMatch(Member::seenUp)
                && seen.stream()
                                .filter(member -> member.running(Member.Role.REPLICA))
                                .count()
                        > 1;
        return chooses
                ? notes.switchover(estate.local())
                        .map(request -> request.applyTo(seen))
                        .orElse(seen)
                : seen;
    }

    private Answers ask(EstateState estate, List<Pod> pods, Optional<Result> silent) {
        long strangers = estate.members().strangers().met();
        boolean stays = staysOnStandby(estate);
        boolean promotes = !stays && promotes(estate);
        Future<Optional<Observation.Settings>> asked = stays || promotes
                ? threads.submit(() -> settings(estate, pods))
                : CompletableFuture.completedFuture(settings(estate, pods));
        List<Result> looks = looks(estate, pods, silent);
        Optional<Observation.Settings> configured = told(asked);
        boolean again =
                promotes && configured.flatMap(Observation.Settings::standbyOf).isPresent();
        List<Result> last = again ? looks(estate, pods, silent) : looks;
        // A configuration doesn't say whose it is. A stranger that was met just now may have told it.
        return new Answers(
                last, configured.filter(_ -> estate.members().strangers().met() == strangers));
    }

    /** In a planned move nobody can take back what the last look has shown. So all can be asked at once: while no city writes, each question counts. */
    private static boolean staysOnStandby(EstateState estate) {
        return estate.observation() instanceof Observation.Observed last
                && last.standsBy()
                && estate.permitSight().keptOnStandby(last.at());
    }

    /** Until the city's new primary is seen, no client is led to it: so here, too, all are asked at once. Where a standby configuration shows after all, the members are asked again. */
    private static boolean promotes(EstateState estate) {
        return estate.permit() instanceof Permit.Primary held
                && held.handing().isEmpty()
                && estate.observation().running(Member.Role.PRIMARY).isEmpty();
    }

    /** All members are asked at once and the first answer counts: one that is frozen must not hold up the look. */
    private Optional<Observation.Settings> settings(EstateState estate, List<Pod> pods) {
        CompletionService<Optional<PatroniConfig>> answers = new ExecutorCompletionService<>(threads);
        List<PatroniMember> all = members.reachable(estate, pods);
        all.forEach(member -> answers.submit(() -> patroni.config(member).asOptional()));
        Optional<PatroniConfig> first = Optional.empty();
        for (int asked = all.size(); asked > 0 && first.isEmpty(); asked--) {
            first = next(answers);
        }
        return first.map(config -> settings(config, pods));
    }

    private static <T> Optional<T> told(Future<Optional<T>> asked) {
        try {
            return asked.get();
        } catch (ExecutionException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Optional<PatroniConfig> next(CompletionService<Optional<PatroniConfig>> answers) {
        try {
            return answers.take().get();
        } catch (ExecutionException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Observation.Settings settings(PatroniConfig config, List<Pod> pods) {
        boolean direct = pods.stream().anyMatch(ApiRoad::direct);
        return new Observation.Settings(
                PatroniFence.timing(config.ttl(), config.loopWait(), config.retryTimeout(), direct),
                config.paused(),
                config.outlivesItsLock(),
                config.standbyCluster()
                        .map(standby -> new Observation.Following(
                                standby.host()
                                        .map(host -> new Estate.Upstream(
                                                host, standby.port().orElse(5432))),
                                standby.primarySlotName())),
                Duration.ZERO,
                Optional.empty(),
                config.writes(),
                config.awaited());
    }

    private List<Result> looks(EstateState estate, List<Pod> pods, Optional<Result> silent) {
        List<Future<Result>> asked = pods.stream()
                .map(pod -> silent.filter(poll ->
                                poll.member().name().equals(pod.getMetadata().getName()))
                        .<Future<Result>>map(CompletableFuture::completedFuture)
                        .orElseGet(() -> threads.submit(() -> question.ask(estate, pods, pod))))
                .toList();
        List<Result> seen = new ArrayList<>();
        for (int i = 0; i < asked.size(); i++) {
            seen.add(answer(asked.get(i), pods.get(i)));
        }
        if (estate.permit() instanceof Permit.Primary) {
            members.vanished(estate.local()).stream().map(Result::of).forEach(seen::add);
        }
        return seen;
    }

    private static Result answer(Future<Result> asked, Pod pod) {
        try {
            return asked.get();
        } catch (ExecutionException e) {
            return Result.of(new Member.Silent(pod.getMetadata().getName(), String.valueOf(e.getCause())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Result.of(new Member.Silent(pod.getMetadata().getName(), "interrupted"));
        }
    }

    /** Where a primary's timeline began is asked until it is told, once for each timeline; the first one began nowhere. */
    private void followTimeline(EstateState estate, Observation.Observed seen) {
        Optional<Member.Running> primary = seen.running(Member.Role.PRIMARY);
        if (primary.isEmpty()) {
            estate.timeline().forget();
        }
        long timeline = primary.map(Member.Running::timeline).orElse(0L);
        if (timeline <= 1 || estate.timeline().knows(timeline)) {
            return;
        }
        members.member(estate.local(), primary.get().name())
                .flatMap(member -> patroni.history(member).asOptional())
                .ifPresent(history -> estate.timeline()
                        .told(timeline, history, estate.estate().timing().lock().ttl()));
    }
}
