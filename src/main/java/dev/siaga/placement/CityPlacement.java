package dev.siaga.placement;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.city.CityNodes;
import dev.siaga.city.Membership;
import dev.siaga.engine.Engines;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.Refusals;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.placement.Placement;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps apart what must not fail together in the own city: the members of its Patroni cluster, and the instances of its services. */
@Singleton
public class CityPlacement {
    static final String MEMBERS = "members";

    private final Engines engines;
    private final GroupKeeper keeper;
    private final ServiceGroups services;
    private final DisruptionBudgets budgets;
    private final PlacementIncidents incidents;
    private final Refusals refusals;

    CityPlacement(
            Engines engines,
            GroupKeeper keeper,
            ServiceGroups services,
            DisruptionBudgets budgets,
            PlacementIncidents incidents,
            Refusals refusals) {
        this.engines = engines;
        this.keeper = keeper;
        this.services = services;
        this.budgets = budgets;
        this.incidents = incidents;
        this.refusals = refusals;
    }

    /**
     * How the groups of the own city stand.
     *
     * @param members empty until they were looked at
     * @param services by the group's name, such as {@code shop-main}
     */
    public record Report(Optional<Standing> members, SortedMap<String, Standing> services) {
        /** Of another city, or before anything was seen. */
        public static final Report NONE = new Report(Optional.empty(), Collections.emptySortedMap());

        public Report {
            services = Collections.unmodifiableSortedMap(services);
        }
    }

    /** Takes at most one step for the members and one for the services. */
    public Report follow(CityCluster city, EstateView estate, Instant now) {
        Optional<Standing> database = estate.health()
                .placement()
                .flatMap(seen -> group(estate)
                        .map(group -> keeper.follow(
                                city, estate, group, () -> look(estate, seen), PlacementStatus.members(city), now)));
        Report report = new Report(database, services.follow(city, estate, PlacementStatus.services(city), now));
        tidy(city, estate);
        incidents.judge(estate, report, now);
        return report;
    }

    /** As they are now: where they were when the turn began is {@code before}. */
    private Look look(EstateView estate, Placement before) {
        return new Look(
                estate.health().placement().orElse(before),
                Hindrance.of(estate, Instant.now()).or(() -> stranger(estate)));
    }

    /** Nobody is evicted on the word of a label: Patroni answers there, or has noted on the Pod what it runs. */
    private Optional<String> stranger(EstateView estate) {
        List<Member> seen = estate.observation() instanceof Observation.Observed looked ? looked.members() : List.of();
        Set<String> answering = seen.stream()
                .filter(Member.Running.class::isInstance)
                .map(Member::name)
                .collect(Collectors.toSet());
        return engines.of(estate).pods(estate.local()).orElse(List.of()).stream()
                .filter(pod -> !Membership.noted(pod))
                .map(pod -> pod.getMetadata().getName())
                .filter(name -> !answering.contains(name))
                .findFirst()
                .map(name -> "%s carries the label %s and runs no Patroni: take the label off if it is no member"
                        .formatted(name, estate.local().members()));
    }

    /** Services that the manifest names no longer leave no budget behind. */
    private void tidy(CityCluster city, EstateView estate) {
        Stream<String> wanted = Stream.concat(Stream.of(MEMBERS), ServiceGroups.names(city));
        refusals.guard(
                Refusals.Whose.of(city),
                "deleting PodDisruptionBudgets that nothing needs any more",
                () -> budgets.tidy(
                        estate.key(),
                        wanted.map(name -> estate.key().policy() + "-" + name).collect(Collectors.toSet())));
    }

    /** Empty until the members' Pods were listed. */
    private Optional<Group> group(EstateView estate) {
        LocalCity city = estate.local();
        return engines.of(city)
                .pods(city)
                .map(pods -> new Group(
                        estate.key(),
                        MEMBERS,
                        engines.of(city).selector(city),
                        Optional.of(city.placing().minAvailable()),
                        city.placing().repair(),
                        estate.estate().dryRun(),
                        pods.stream().filter(CityNodes::stays).toList()));
    }
}
