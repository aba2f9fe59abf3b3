package dev.siaga.lab.kubelet;

import dev.siaga.lab.City;
import dev.siaga.lab.Network;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * What a cluster's DNS would answer, as a hosts file in each Pod: its own name, every Service, the Pods behind headless Services, the members of the
 * quorum, and what the file {@value #RECORDS} beside the images says, as the public DNS would. Other names fail at once. While DNS is down, the file has only the
 * Pod's own name, and each lookup waits for a name server that doesn't answer.
 */
public final class Names {
    /** DNS is down while this file is in the kubelet's folder. */
    public static final String OUTAGE = "dns-down";

    /** Lines of an address and its names. */
    static final String RECORDS = "records";

    private static final String DOMAIN = ".svc.cluster.local";

    private final Services services;
    private final Path records;
    private final Path outage;

    Names(Services services, Path records, Path outage) {
        this.outage = outage;
        this.services = services;
        this.records = records;
    }

    boolean down() {
        return Files.exists(outage);
    }

    List<Mount> mounts(Path podFolder) {
        return List.of(
                new Mount(podFolder.resolve("hosts"), "/etc/hosts", false),
                new Mount(podFolder.resolve("resolv.conf"), "/etc/resolv.conf", false));
    }

    /** Writes into the same file each time: it is mounted in the Pod's containers. */
    void write(Path podFolder, Pod pod, String podIp) {
        try {
            Files.createDirectories(podFolder);
            var down = down();
            overwrite(podFolder.resolve("hosts"), ownNames(pod, podIp) + (down ? "" : otherNames(pod)));
            overwrite(
                    podFolder.resolve("resolv.conf"),
                    down
                            ? "nameserver " + Network.NOWHERE_IP + "\n"
                            : "nameserver 127.0.0.1\noptions timeout:1 attempts:1\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void overwrite(Path file, String text) throws IOException {
        if (Files.exists(file) && Files.readString(file).equals(text)) {
            return;
        }
        try (var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            var bytes = text.getBytes(StandardCharsets.UTF_8);
            channel.write(ByteBuffer.wrap(bytes), 0);
            channel.truncate(bytes.length);
        }
    }

    private static String ownNames(Pod pod, String podIp) {
        var namespace = pod.getMetadata().getNamespace();
        var hostname = Optional.ofNullable(pod.getSpec().getHostname())
                .orElse(pod.getMetadata().getName());
        var subdomain = Optional.ofNullable(pod.getSpec().getSubdomain());
        var full = subdomain
                .map(domain -> hostname + "." + domain + "." + namespace + DOMAIN + " ")
                .orElse("");
        return "127.0.0.1 localhost\n" + podIp + " " + full + hostname + "\n";
    }

    private String otherNames(Pod pod) throws IOException {
        var namespace = pod.getMetadata().getNamespace();
        var lines = new TreeSet<String>();
        services.all().forEach(service -> lines.addAll(lines(service, namespace)));
        City.FIVE.forEach(city -> lines.add(city.hostIp() + " " + city.quorumName()));
        if (Files.exists(records)) {
            lines.addAll(Files.readAllLines(records));
        }
        return String.join("\n", lines) + "\n";
    }

    private List<String> lines(Service service, String from) {
        var meta = service.getMetadata();
        var names = names(meta.getName(), meta.getNamespace(), from);
        if (!"None".equals(service.getSpec().getClusterIP())) {
            return Optional.ofNullable(service.getSpec().getClusterIP()).stream()
                    .map(ip -> ip + " " + names)
                    .toList();
        }
        var lines = new TreeSet<String>();
        services.readyEndpoints(service)
                .forEach(endpoint -> endpoint.getAddresses().forEach(ip -> {
                    lines.add(ip + " " + names);
                    Optional.ofNullable(endpoint.getHostname())
                            .ifPresent(host -> lines.add(
                                    ip + " " + names(host + "." + meta.getName(), meta.getNamespace(), from)));
                }));
        return List.copyOf(lines);
    }

    private static String names(String name, String namespace, String from) {
        var all = name + "." + namespace + DOMAIN + " " + name + "." + namespace + ".svc " + name + "." + namespace;
        return namespace.equals(from) ? all + " " + name : all;
    }
}
