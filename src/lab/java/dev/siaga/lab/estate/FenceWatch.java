package dev.siaga.lab.estate;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.lab.City;
import dev.siaga.lab.Restarts;
import dev.siaga.rules.failover.model.EpochRecord;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Duration;

/** What the cities say of their own fences, in conditions and Events, and how often their kubelets have restarted members. */
record FenceWatch(RunningEstate running) {
    /** The default of {@code fence.stopMargin}. */
    static final Duration STOP_MARGIN = Duration.ofSeconds(2);

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Waits until a city says that it can't be relied on, with this remedy in the message. */
    void awaitUnsound(City city, String remedy) {
        running.until(
                city + " to be unsound: " + remedy,
                PATIENCE,
                () -> running.policies()
                        .condition(city, "Fenced")
                        .filter(fenced -> fenced.getStatus().equals("False"))
                        .filter(fenced -> fenced.getMessage().contains(remedy))
                        .isPresent());
    }

    /** The quorum must know it too, or a failover would wait for a human. */
    void awaitSound(City city) {
        running.until(
                city + " to be sound",
                PATIENCE,
                () -> is(city, "Fenced", "True")
                        && running.policies()
                                .record(city)
                                .filter(EpochRecord::fenceWorks)
                                .isPresent());
    }

    /** Waits until the quorum's record has this lease, and a fence grace that only the agents allow. */
    void awaitGuarded(City primary, Duration lease) {
        running.until(
                primary + " to record that its agents guard it",
                PATIENCE,
                () -> running.policies()
                        .record(primary)
                        .filter(record -> record.fenceWorks()
                                && record.lease().equals(lease)
                                && record.fenceGrace().equals(STOP_MARGIN))
                        .isPresent());
    }

    /** Waits until one city has heard from another that it can't be relied on. */
    void awaitHeard(City listener, City unsound) {
        running.until(
                listener + " to have heard of " + unsound,
                PATIENCE,
                () -> running.policies()
                        .status(listener)
                        .map(FailoverPolicyStatus::levelReasons)
                        .filter(reasons ->
                                reasons.stream().anyMatch(why -> why.startsWith(unsound + " can't be relied on")))
                        .isPresent());
    }

    boolean is(City city, String type, String status) {
        return running.policies()
                .condition(city, type)
                .filter(condition -> condition.getStatus().equals(status))
                .isPresent();
    }

    /** How often a city has announced that it put its guard right. */
    long repairs(City city) {
        return running
                .lab()
                .city(city.name())
                .client()
                .v1()
                .events()
                .inNamespace(Estate.NAMESPACE)
                .list()
                .getItems()
                .stream()
                .map(Event::getReason)
                .filter("GuardRepaired"::equals)
                .count();
    }

    /** How often the kubelets of a city have started its members again. */
    int restarts(City city) {
        return Restarts.of(running.lab()
                .city(city.name())
                .client()
                .pods()
                .inNamespace(Estate.NAMESPACE)
                .withLabel("cluster-name", Estate.SCOPE)
                .list()
                .getItems());
    }
}
