package dev.siaga.traffic;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.estate.DatabaseAddress;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.operator.Announcer;
import dev.siaga.operator.Lead;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Looks at every address by which the manifests tell where the other cities are, before it is needed and in every replica: whoever leads next knows what is
 * behind a name though the resolver fails at that very moment. One that leads nowhere is told by an Event about its city.
 */
@Singleton
public class AddressWatch {
    private static final Duration TURN = Duration.ofSeconds(2);

    private final EstateRegistry estates;
    private final HostNames names;
    private final Announcer announcer;
    private final Lead lead;
    private final Scheduler scheduler;
    private final Map<String, String> told = new ConcurrentHashMap<>();

    AddressWatch(EstateRegistry estates, HostNames names, Announcer announcer, Lead lead, Scheduler scheduler) {
        this.estates = estates;
        this.names = names;
        this.announcer = announcer;
        this.lead = lead;
        this.scheduler = scheduler;
    }

    void start(@Observes StartupEvent started) {
        scheduler.every("address-watch", TURN, WorkQueue.Priority.BACKGROUND, this::look);
    }

    private void look() {
        estates.all()
                .forEach(estate -> estate.estate().cities().stream()
                        .filter(city -> !city.equals(estate.self()))
                        .flatMap(city -> estates.cluster(estate.key(), city).stream())
                        .forEach(city -> tell(city, trouble(city.getSpec(), names))));
    }

    /** What is wrong with a city's addresses, by the field that holds each; empty when nothing is. */
    static String trouble(CityClusterSpec city, HostNames names) {
        Map<String, Optional<String>> hosts = new LinkedHashMap<>();
        hosts.put(
                "spec.streaming.host",
                Optional.of(DatabaseAddress.ofPrimary(city.streaming()).host()));
        hosts.put(
                "spec.streaming.readHost",
                DatabaseAddress.ofReaders(city.streaming()).map(DatabaseAddress::host));
        hosts.put("spec.gateway.address", Optional.ofNullable(city.gateway()).map(CityClusterSpec.Gateway::address));
        return hosts.entrySet().stream()
                .flatMap(field ->
                        field
                                .getValue()
                                .flatMap(names::trouble)
                                .map(trouble -> field.getKey() + ": " + trouble)
                                .stream())
                .collect(Collectors.joining("; "));
    }

    private void tell(CityCluster city, String trouble) {
        String before = told.getOrDefault(city.getMetadata().getUid(), "");
        if (!lead.held() || trouble.equals(before)) {
            return;
        }
        told.put(city.getMetadata().getUid(), trouble);
        if (trouble.isEmpty()) {
            announcer.normal(city, "AddressKnown", "every address of the city resolves again");
        } else {
            announcer.warning(city, "AddressUnknown", trouble);
        }
    }
}
