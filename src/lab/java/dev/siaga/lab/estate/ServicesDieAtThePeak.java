package dev.siaga.lab.estate;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.lab.City;
import dev.siaga.lab.Part;
import dev.siaga.lab.client.Kind;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * 6. The primary city's services die at its busiest time. The next city has two instances, which refuse what is too
 * much for them, and needs five: 30 requests a second of its own and 60 of the other city, where one instance carries
 * 18. Its own must fit into two, since Siaga takes no instance away that the measured load needs.
 */
record ServicesDieAtThePeak() implements Scenario {
    private static final PatchContext STRATEGIC = PatchContext.of(PatchType.STRATEGIC_MERGE);
    private static final int FEW = 2;
    private static final int ENOUGH = 5;
    private static final int MORE_CUSTOMERS = 30;
    /** How many requests a second one instance takes before it refuses: two would refuse, five are far from it. */
    private static final int BEARS = 40;

    private static final Duration DOWN_AFTER = Duration.ofSeconds(20);
    private static final Duration TO_NOTICE = Duration.ofSeconds(10);
    private static final Duration A_MINUTE = Duration.ofSeconds(60);
    private static final String SERVICES = """
            {"spec": {"services": [{"name": "api", "port": 80,
              "main": {"matchLabels": {"app.kubernetes.io/name": "api", "app.kubernetes.io/component": "main"}, "port": 8080},
              "backup": {"matchLabels": {"app.kubernetes.io/name": "api", "app.kubernetes.io/component": "backup"}, "port": 8080},
              "check": {"path": "/healthz", "every": "1s", "within": "900ms"}%s}]}}""";
    private static final String SCALE =
            ", \"scale\": {\"kind\": \"Deployment\", \"name\": \"api-main\", \"requestsPerReplica\": 18, \"maxReplicas\": 12}";

    @Override
    public String name() {
        return "services-die-at-the-peak";
    }

    @Override
    public String promise() {
        return "the next city makes room while the users wait: they are served in time, nobody is refused by overload, and afterwards all is as before";
    }

    @Override
    public void play(Play play) {
        var primary = play.primary();
        var next = play.others(primary).getFirst();
        play.running()
                .policies()
                .change("{\"spec\": {\"servicesDownAfter\": \"%ds\"}}".formatted(DOWN_AFTER.toSeconds()));
        instances(play, next)
                .patch(
                        STRATEGIC,
                        "{\"spec\": {\"replicas\": %d, \"template\": {\"spec\": {\"containers\": [{\"name\": \"api\", \"env\": [{\"name\": \"BEARS\", \"value\": \"%d\"}]}]}}}}"
                                .formatted(FEW, BEARS));
        declare(play, next, SCALE);
        var peak = play.running().startPeak(primary, MORE_CUSTOMERS);
        try {
            play.now("it is the busiest time in " + primary, () -> {});
            play.promised(
                    "the forecast: %s would go from %d to %d replicas or more".formatted(next, FEW, ENOUGH),
                    "forecast_s",
                    A_MINUTE,
                    () -> forecast(play, primary, next));
            strike(play, primary, next);
        } finally {
            peak.destroy();
            declare(play, next, "");
            instances(play, next)
                    .patch(
                            STRATEGIC,
                            "{\"spec\": {\"replicas\": 1, \"template\": {\"spec\": {\"containers\": [{\"name\": \"api\", \"env\": [{\"name\": \"BEARS\", \"$patch\": \"delete\"}]}]}}}}");
            play.running().policies().change("{\"spec\": {\"servicesDownAfter\": \"10s\"}}");
        }
    }

    private static void strike(Play play, City primary, City next) {
        play.now("all services of " + primary + " die", () -> play.kill(primary, Part.MAIN, Part.BACKUP));
        var struck = play.since();
        play.promised(
                "%d replicas or more are ready in %s".formatted(ENOUGH, next),
                "room_s",
                DOWN_AFTER.plus(TO_NOTICE),
                () -> ready(play, next) >= ENOUGH);
        play.countFromTheBlow();
        play.servedBy(primary, Kind.REQUESTS, next + " main", "elsewhere_s", DOWN_AFTER.plus(TO_NOTICE));
        RunningEstate.last(TO_NOTICE);
        play.outage(Kind.REQUESTS, play.everyCity(), struck, DOWN_AFTER.plus(TO_NOTICE));
        play.now("its services are back", () -> play.restore(primary, Part.MAIN, Part.BACKUP));
        play.servedBy(primary, Kind.REQUESTS, primary + " main", "back_s", A_MINUTE);
        play.promised(
                "%s has %d replicas again".formatted(next, FEW),
                "as_before_s",
                A_MINUTE.multipliedBy(2),
                () -> instances(play, next).get().getSpec().getReplicas() == FEW);
        play.none("requests refused by overload", "overloaded", Kind.REQUESTS, struck, "503");
    }

    /** What {@code kubectl siaga explain --if-lost} says in the next city. */
    private static boolean forecast(Play play, City primary, City next) {
        return play.running().policies().status(next).map(FailoverPolicyStatus::ifLost).stream()
                .flatMap(losses -> losses.stream())
                .filter(loss -> loss.city().equals(primary.name()) && loss.scaling() != null)
                .flatMap(loss -> loss.scaling().stream())
                .anyMatch(scaling ->
                        next.name().equals(scaling.city()) && scaling.from() == FEW && scaling.to() >= ENOUGH);
    }

    private static int ready(Play play, City city) {
        return Stream.ofNullable(instances(play, city).get().getStatus().getReadyReplicas())
                .findFirst()
                .orElse(0);
    }

    private static RollableScalableResource<Deployment> instances(Play play, City city) {
        return play.lab()
                .city(city.name())
                .client()
                .apps()
                .deployments()
                .inNamespace(Estate.NAMESPACE)
                .withName("api-main");
    }

    private static void declare(Play play, City of, String scale) {
        new CityClusters(play.lab()).change(of, SERVICES.formatted(scale));
    }
}
