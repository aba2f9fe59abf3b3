package dev.siaga.citycluster;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateView;
import dev.siaga.operator.AppliedCondition;
import dev.siaga.operator.OwnEvents;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.SteadyReconciler;
import dev.siaga.placement.CityPlacement;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.words.City;
import dev.siaga.traffic.ServiceRouting;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A city's state is read from what the estate's runtime knows, and written when it says something new; what must not fail together in the own city is kept apart. */
@Singleton
@ControllerConfiguration(name = "citycluster")
public class CityClusterReconciler extends SteadyReconciler<CityClusterStatus, CityCluster> {
    private static final Duration SOON = Duration.ofMillis(500);
    private static final Duration AGAIN = Duration.ofSeconds(2);
    /** A city for which there is nothing to do. */
    private static final Duration LATER = Duration.ofSeconds(4);

    private final EstateRegistry estates;
    private final CityPlacement placement;
    private final ServiceRouting routing;
    private final CityMetrics metrics;
    private final CostMetrics costs;

    private final OwnEvents<CityCluster> events = new OwnEvents<>(this::forget);

    CityClusterReconciler(
            EstateRegistry estates,
            CityPlacement placement,
            ServiceRouting routing,
            CityMetrics metrics,
            CostMetrics costs,
            Refusals refusals,
            AppliedCondition applied) {
        super(
                refusals,
                applied,
                new Shape<>(CityClusterStatus.class, CityClusterStatus::conditions, CityCluster::new),
                AGAIN);
        this.estates = estates;
        this.placement = placement;
        this.routing = routing;
        this.metrics = metrics;
        this.costs = costs;
    }

    @Override
    public List<EventSource<?, CityCluster>> prepareEventSources(EventSourceContext<CityCluster> context) {
        return List.of(events, shardEvents(context));
    }

    @Override
    protected boolean isResponsible(String namespace) {
        return estates.shards().isResponsible(namespace);
    }

    @Override
    protected void release(CityCluster city) {
        forget(city);
    }

    @Override
    protected UpdateControl<CityCluster> follow(CityCluster city, Context<CityCluster> context) {
        if (estateOf(city).filter(EstateView::isStarting).isPresent()) {
            return UpdateControl.<CityCluster>noUpdate().rescheduleAfter(SOON);
        }
        Duration again = city.getStatus() != null && apart(city.getStatus()) ? LATER : AGAIN;
        return followApart(city, context, latest -> events.turn(latest, () -> turn(latest)))
                .rescheduleAfter(again);
    }

    private CityClusterStatus turn(CityCluster city) {
        City name = new City(city.getMetadata().getName());
        return estateOf(city).map(estate -> seen(city, name, estate)).orElseGet(() -> unlisted(city));
    }

    private Optional<EstateView> estateOf(CityCluster city) {
        return estates.withCity(
                city.getMetadata().getNamespace(), new City(city.getMetadata().getName()));
    }

    /** Whether nobody has to be evicted, or was lately. */
    private static boolean apart(CityClusterStatus status) {
        return status.placement() == null && status.servicePlacement() == null;
    }

    @Override
    protected boolean worthWriting(CityClusterStatus before, CityClusterStatus now) {
        return CityStatusFactory.worthWriting(before, now);
    }

    private CityClusterStatus unlisted(CityCluster city) {
        forget(city);
        return CityStatusFactory.unlisted(city);
    }

    private void forget(CityCluster city) {
        City name = new City(city.getMetadata().getName());
        metrics.forget(city.getMetadata().getNamespace(), name);
        costs.forget(city.getMetadata().getNamespace(), name);
    }

    private CityClusterStatus seen(CityCluster city, City name, EstateView estate) {
        Instant now = Instant.now();
        boolean own = name.equals(estate.self());
        CityPlacement.Report placed = own ? placement.follow(city, estate, now) : CityPlacement.Report.NONE;
        ServiceStatuses services = own
                ? ServiceStatuses.own(city, routing.routes(estate.key()))
                : ServiceStatuses.heard(estate.reading().traffic().getOrDefault(name, CityTraffic.UNKNOWN));
        CityClusterStatus status = CityStatusFactory.of(city, name, estate, placed, services, now);
        metrics.update(city, estate, status);
        costs.update(estate.key(), city, status.costs());
        return status;
    }
}
