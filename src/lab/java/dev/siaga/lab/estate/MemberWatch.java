package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.client.Members;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Keeps the list of each city's members, and the file of it that the city's write probe reads. A city whose API is down keeps its last list. */
final class MemberWatch implements AutoCloseable {
    private final Lab lab;
    private final String namespace;
    private final Map<String, String> labels;
    private final Path folder;
    private final Map<City, List<DatabaseMember>> members = new ConcurrentHashMap<>();
    private final Map<City, List<Members.Member>> told = new ConcurrentHashMap<>();
    private final ScheduledExecutorService threads;

    MemberWatch(Lab lab, String namespace, Map<String, String> labels, Path folder) {
        this.lab = lab;
        this.namespace = namespace;
        this.labels = labels;
        this.folder = folder;
        threads = Executors.newScheduledThreadPool(
                lab.everyCity().size() + 1, Thread.ofVirtual().factory());
        lab.everyCity().forEach(city -> threads.scheduleWithFixedDelay(() -> look(city), 0, 1, TimeUnit.SECONDS));
        threads.scheduleWithFixedDelay(() -> lab.everyCity().forEach(this::tell), 0, 100, TimeUnit.MILLISECONDS);
    }

    List<DatabaseMember> members(City city) {
        return members.getOrDefault(city, List.of());
    }

    Path file(City city) {
        return folder.resolve(city.name() + ".members");
    }

    private void look(City city) {
        if (!lab.city(city.name()).hasPower()) {
            return; // nobody would refuse the connection: the question would hang
        }
        try {
            var found = lab
                    .city(city.name())
                    .client()
                    .pods()
                    .inNamespace(namespace)
                    .withLabels(labels)
                    .list()
                    .getItems()
                    .stream()
                    .filter(pod -> pod.getStatus().getPodIP() != null)
                    .map(pod -> member(city, pod))
                    .toList();
            if (!found.isEmpty()) {
                members.put(city, found);
            }
        } catch (KubernetesClientException unreachable) {
            // the last list stands
        }
    }

    /** Apart from the looks, which wait for an API server that starts. */
    private void tell(City city) {
        var given = lab.city(city.name()).addresses().in(namespace);
        var now = members(city).stream()
                .map(member -> new DatabaseMember(city, member.pod(), given.getOrDefault(member.pod(), member.ip())))
                .map(member -> new Members.Member(known(member), member.address()))
                .toList();
        if (!now.isEmpty() && !now.equals(told.put(city, now))) {
            try {
                Members.write(file(city), now);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Members may be called alike in every city. A probe's rows are told apart by their names. */
    private static String known(DatabaseMember member) {
        var city = member.city().name();
        return member.pod().contains(city) ? member.pod() : city + "-" + member.pod();
    }

    private static DatabaseMember member(City city, Pod pod) {
        var labels = pod.getMetadata().getLabels();
        var instance = "primary".equals(labels.get("cnpg.io/instanceRole"))
                ? DatabaseMember.Kind.CLOUDNATIVEPG_LEADER
                : DatabaseMember.Kind.CLOUDNATIVEPG_REPLICA;
        return new DatabaseMember(
                city,
                pod.getMetadata().getName(),
                pod.getStatus().getPodIP(),
                labels.containsKey("cnpg.io/cluster") ? instance : DatabaseMember.Kind.PATRONI);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
