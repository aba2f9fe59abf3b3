package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.FirstLook;
import dev.siaga.estate.QuorumReading;
import dev.siaga.operator.AppliedCondition;
import dev.siaga.operator.Errands;
import dev.siaga.operator.OwnEvents;
import dev.siaga.operator.Refusal;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Refusals.Whose;
import dev.siaga.operator.SteadyReconciler;
import dev.siaga.operator.Turnstile;
import dev.siaga.quorum.QuorumMembers;
import dev.siaga.quorum.QuorumReader;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.FailoverDecision;
import dev.siaga.rules.failover.FailoverDecision.Promote;
import dev.siaga.rules.failover.Permit;
import dev.siaga.rules.failover.Quorum;
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.Snapshot;
import dev.siaga.traffic.NamesStatus;
import dev.siaga.traffic.PublicNames;
import dev.siaga.traffic.TrafficSlices;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.quarkiverse.operatorsdk.runtime.api.ConfigurableReconciler;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Observe, decide, act, report: every half second while something is under way, and when there is news, in the replica that leads. */
@Singleton
@ControllerConfiguration(name = FailoverPolicyReconciler.NAME, finalizerName = "siaga.dev/primacy")
public class FailoverPolicyReconciler extends SteadyReconciler<FailoverPolicyStatus, FailoverPolicy>
        implements Cleaner<FailoverPolicy>, ConfigurableReconciler<FailoverPolicy> {
    public static final String NAME = "failoverpolicy";

    /** How many steps of a move are taken at once, each from a new look at the quorum. */
    private static final int STEPS = 4;

    private static final Duration LATER = Duration.ofSeconds(5);

    private final EstateRegistry estates;
    private final GatedActs acts;
    private final PolicyDeletion deletion;
    private final QuorumReader reader;
    private final TrafficSlices traffic;
    private final PublicNames names;
    private final DecisionReports reports;
    private final Errands<EstateKey> leading = new Errands<>(Turnstile.brisk());
    private final QuorumMembers members;
    private final EstateNews news;
    private final DnsCondition dns;

    FailoverPolicyReconciler(
            EstateRegistry estates,
            GatedActs acts,
            PolicyDeletion deletion,
            QuorumReader reader,
            TrafficSlices traffic,
            PublicNames names,
            DecisionReports reports,
            QuorumMembers members,
            EstateNews news,
            DnsCondition dns,
            Refusals refusals,
            AppliedCondition applied) {
        super(
                refusals,
                applied,
                new Shape<>(FailoverPolicyStatus.class, FailoverPolicyStatus::conditions, FailoverPolicy::new),
                Step.AGAIN);
        this.estates = estates;
        this.acts = acts;
        this.deletion = deletion;
        this.reader = reader;
        this.traffic = traffic;
        this.names = names;
        this.reports = reports;
        this.members = members;
        this.news = news;
        this.dns = dns;
    }

    /** What the framework does for the finalizer it tries again for ever, about every quarter of a minute. */
    @Override
    public void updateConfigurationFrom(ControllerConfigurationOverrider<FailoverPolicy> configuration) {
        configuration.withRetry(new GenericRetry().withoutMaxAttempts());
    }

    @Override
    public List<EventSource<?, FailoverPolicy>> prepareEventSources(EventSourceContext<FailoverPolicy> context) {
        return List.of(news.events(this::leadOutOfTurn), new OwnEvents<>(names::forget));
    }

    @Override
    protected UpdateControl<FailoverPolicy> follow(FailoverPolicy policy, Context<FailoverPolicy> context) {
        if (estates.knowsAnother(policy)) {
            // Its status would take over the other one's epoch and quorum.
            String why = "the operator still keeps a deleted policy of this name: restart the operator if this lasts";
            return reportApart(policy, context, now -> PolicyStatusFactory.unusable(now, why))
                    .rescheduleAfter(LATER);
        }
        EstateKey key = EstateKey.of(policy);
        Optional<EstateRuntime> estate = estates.find(key);
        Optional<String> unusable = estates.unusable(key);
        if (estate.isEmpty()) {
            unusable.ifPresent(_ -> names.withdraw(policy, key));
            String why = unusable.orElse("the operator has just started and is reading the policy");
            return report(policy, context, now -> PolicyStatusFactory.unusable(now, why), LATER);
        }
        Optional<Duration> pause = sitsOut(estate.get());
        if (pause.isPresent()) {
            return UpdateControl.<FailoverPolicy>noUpdate().rescheduleAfter(pause.get());
        }
        if (estate.get().looks().awaitsAnother()) {
            reader.refresh(estate.get());
        }
        if (estate.get().looks().awaitsAnother() || estate.get().looks().presses()) {
            lead(estate.get()); // clients wait for a new primary: before all that is still to be done for it
        }
        Optional<Step> first = step(policy, estate.get());
        if (first.isEmpty()) {
            return UpdateControl.<FailoverPolicy>noUpdate().rescheduleAfter(news.noSoonerThan(Step.SOON));
        }
        Step step = first.get();
        List<Step> taken = new ArrayList<>(List.of(step));
        boolean raced = false;
        for (int more = 0; more < STEPS && step.goesOn(raced); more++) {
            raced = step.obstacle().isPresent();
            reader.refresh(estate.get());
            Optional<Step> next = step(policy, estate.get());
            next.ifPresent(taken::add);
            step = next.orElse(step);
        }
        estate.get().looks().decided(step.decision(), step.seen().succeeds());
        estate.get().looks().awaitAnother(step.awaitsAnother());
        Duration again = news.noSoonerThan(step.again(estates.crowd()));
        if (step.betweenLooks(estate.get())) {
            return UpdateControl.<FailoverPolicy>noUpdate().rescheduleAfter(again);
        }
        refusals().guard(Whose.of(policy), "its public names", () -> names.follow(policy, estate.get()));
        lead(estate.get());
        taken.forEach(each -> tell(policy, estate.get(), each));
        Step last = step;
        return report(
                policy,
                context,
                now -> unusable.or(estate.get()::refused)
                        .map(why -> PolicyStatusFactory.unusable(now, why))
                        .orElseGet(() -> status(now, estate.get(), last)),
                again);
    }

    /** For how long, if there is nothing to do, and it is too early to tell why. */
    private Optional<Duration> sitsOut(EstateRuntime estate) {
        boolean early = FirstLook.isAwaited(estate);
        Snapshot seen = estate.snapshot(estate.clock().now());
        if (!early && seen.quorum() instanceof Quorum.Reachable) {
            return Optional.empty();
        }
        FailoverDecision decision = FailoverDecider.decide(seen);
        if (early && decision instanceof FailoverDecision.Hold) {
            return Optional.of(estates.crowd().stretched(Step.AGAIN));
        }
        return estates.crowd().sitsOut(seen.quorum(), decision) ? Optional.of(Step.AT_REST) : Optional.empty();
    }

    private FailoverPolicyStatus status(FailoverPolicy policy, EstateRuntime estate, Step last) {
        return PolicyStatusFactory.of(
                policy,
                estate,
                last.seen(),
                last.result(),
                last.obstacle(),
                reader.leftOut(estate.key()).orElseGet(members::finding),
                conditions -> dns.of(conditions, estate.estate()),
                move -> reports.linksOf(estate, move));
    }

    /** Empty while a look is awaited: not all members were asked before something is to be done, or none since Patroni was told to promote. */
    private Optional<Step> step(FailoverPolicy policy, EstateRuntime estate) {
        QuorumReading basis = estate.reading();
        Snapshot seen = estate.snapshot(estate.clock().now());
        RuleResult result = FailoverDecider.evaluate(seen); FailoverDecision decision = result.decision(); if (estate.looks().awaitsCloseLook(decision.settled())
                || decision instanceof Promote && estate.looks().awaitsPromotion()) {
            return Optional.empty();
        }
        boolean passedOver = acts.inLine(estate, decision);
        boolean inLine = passedOver || estates.crowd().putsBehind(estate) && decision instanceof FailoverDecision.Hold;
        if (estate.looks().leavesLine(inLine)) {
            return Optional.empty();
        }
        Optional<String> obstacle =
                passedOver ? Optional.of("other estates are taken up first") : perform(policy, estate, basis, decision);
        if (decision instanceof Promote && obstacle.isEmpty()) {
            estate.looks().promoted();
        }
        return Optional.of(new Step(seen, result, obstacle, inLine));
    }

    /** Only once all is done that can be done at once: while no city writes, nobody waits for an Event. */
    private void tell(FailoverPolicy policy, EstateRuntime estate, Step step) {
        refusals()
                .guard(
                        Whose.of(policy),
                        "telling of a decision",
                        () -> reports.report(policy, estate, step.seen(), step.result(), step.obstacle()));
    }

    /** What is refused is an obstacle like any other: the next decision is made from what is so then. */
    private Optional<String> perform(
            FailoverPolicy policy, EstateRuntime estate, QuorumReading basis, FailoverDecision decision) {
        String act = "what was decided";
        try {
            Optional<String> obstacle = acts.perform(estate, basis, decision);
            refusals().taken(Whose.of(policy), act);
            return obstacle;
        } catch (RuntimeException e) {
            return Optional.of(refusals().refused(Whose.of(policy), act, e).why());
        }
    }

    /** In a thread of its own: an API server that takes its time to refuse a Service keeps nobody from deciding. */
    private void lead(EstateRuntime estate) {
        Runnable turn = () -> traffic.follow(estate).ifPresent(city -> reports.led(estate, city));
        leading.run(estate.key(), () -> refusals().guard(estate.key().whose(), "leading writers and readers", turn));
    }

    /** When many move at once, the next turn of one that was promoted comes only after all others were. Its clients needn't wait for that. */
    private void leadOutOfTurn(EstateRuntime estate) {
        if (estates.crowd().many()
                && !(estate.permit() instanceof Permit.Absent)
                && !estate.stopped()
                && estate.looks().lookedOnce()
                && !FirstLook.isAwaited(estate)) {
            lead(estate);
        }
    }

    /** Incidents are declared for the namespace's sake. */
    @Override
    protected Stream<Refusal> refused(FailoverPolicy policy) {
        return Stream.concat(
                super.refused(policy),
                refusals().of(Whose.all(policy.getMetadata().getNamespace())).stream());
    }

    @Override
    public DeleteControl cleanup(FailoverPolicy policy, Context<FailoverPolicy> context) {
        if (estates.knowsAnother(policy)) {
            // Estate, permit and binding go by name: they may be the next policy's.
            return DeleteControl.noFinalizerRemoval().rescheduleAfter(LATER);
        }
        EstateKey key = EstateKey.of(policy);
        Optional<Duration> again = deletion.advance(policy);
        if (again.isPresent()) {
            reportApart(policy, context, FailoverPolicy::getStatus);
            return DeleteControl.noFinalizerRemoval().rescheduleAfter(again.get());
        }
        estates.retire(key, policy.getMetadata().getUid());
        return DeleteControl.defaultDelete();
    }

    /** Apart from the turn: an API server that takes its time to write a status keeps nobody from deciding. */
    private UpdateControl<FailoverPolicy> report(
            FailoverPolicy policy,
            Context<FailoverPolicy> context,
            Function<FailoverPolicy, FailoverPolicyStatus> found,
            Duration again) {
        return reportApart(policy, context, now -> NamesStatus.beside(found.apply(now), now, names.standing(now)))
                .rescheduleAfter(again);
    }
}
