package dev.siaga.lab;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.siaga.lab.node.LoadBalancers;
import dev.siaga.lab.node.PodAddresses;
import dev.siaga.lab.node.PodLogs;
import dev.siaga.lab.node.Provisioner;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The Nodes of one city, each with containerd, a kubelet and kube-proxy, and the cluster's DNS. tools/nodes runs them. */
final class NodePool implements AutoCloseable {
    /** The process whose end is the end of all Nodes and their Pods. */
    static final String NAME = "nodes";
    /** A file in the run folder whose lines have an address and its public name. */
    private static final String RECORDS = "records";

    private static final String SETTINGS = "src/test/resources/lab/node/";

    private final City city;
    private final Folder run;
    private final Folder folder;
    private final Tools tools;
    private final Path images;
    private final int count;
    private final PodLogs logs;
    private Optional<KubernetesClient> cloud = Optional.empty();
    private boolean dnsDown;

    NodePool(City city, Folder run, CityPki pki, Tools tools, Path images, int count) {
        this.city = city;
        this.run = run;
        this.tools = tools;
        this.images = images;
        this.count = count;
        folder = run.folder(city.name());
        IntStream.rangeClosed(1, count).forEach(node -> configure(node, pki));
        logs = new PodLogs(city.name(), onEach("log/pods"), run.folder("logs").path());
    }

    private void configure(int node, CityPki pki) {
        var own = folder.folder("node-" + node);
        var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        var words = Map.of(
                "programs",
                tools.node().toString(),
                "dns",
                city.dnsIp(),
                "pods",
                "10.%d.%d.0/24".formatted(city.number(), node),
                "files",
                Long.toString(system.getMaxFileDescriptorCount()));
        for (String file : List.of("containerd.toml", "kubelet.yaml", "kube-proxy.yaml")) {
            own.write(file, Template.read(SETTINGS + file).filled(words));
        }
        own.folder("cni")
                .write(
                        "pods.conflist",
                        Template.read(SETTINGS + "pods.conflist").filled(words));
        pki.writeForNode(name(node), own);
    }

    private String name(int node) {
        return city + "-node-" + node;
    }

    private List<Path> onEach(String path) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(node -> folder.file("node-" + node).resolve(path))
                .toList();
    }

    /** The API server must answer. */
    synchronized void start(CityProcesses processes) {
        var command = List.of(
                "unshare",
                "--pid",
                "--fork",
                "--kill-child=KILL",
                "--mount-proc",
                Tools.repository().resolve("tools/nodes/city").toString(),
                city.name(),
                Integer.toString(city.number()),
                Integer.toString(count),
                folder.path().toString(),
                images.toString());
        processes.start(new ProcessSpec(
                NAME,
                city.routerNamespace(),
                command,
                Map.of(
                        "SIAGA_CONTROLPLANE",
                        tools.controlPlane().toString(),
                        "SIAGA_NODE",
                        tools.node().toString())));
        if (cloud.isEmpty()) {
            var client = Clients.open(folder.file("admin.kubeconfig"));
            cloud = Optional.of(client);
            new Provisioner(
                            client,
                            IntStream.rangeClosed(1, count).mapToObj(this::name).toList(),
                            volumes().path())
                    .start();
            new LoadBalancers(client, city).start();
            applyDns();
        }
    }

    /** After a power cut, watches would wait for ever for an API server that is silent. */
    synchronized void stopWatching() {
        cloud.ifPresent(KubernetesClient::close);
        cloud = Optional.empty();
    }

    synchronized void dnsDown(boolean down) {
        if (down != dnsDown) {
            dnsDown = down;
            cloud.ifPresent(_ -> applyDns());
        }
    }

    private void applyDns() {
        var records = Stream.concat(
                        City.FIVE.stream().map(each -> each.hostIp() + " " + each.quorumName()), moreRecords().stream())
                .map(line -> line.replaceFirst("(\\S+) (\\S+)", "    $2. 30 IN A $1"))
                .collect(Collectors.joining("\n"));
        var manifest = Template.read(SETTINGS + "dns.yaml")
                .filled(Map.of("dns", city.dnsIp(), "records", records, "replicas", dnsDown ? "0" : "1"));
        Manifests.apply(tools.kubectl(), folder.file("admin.kubeconfig"), folder.write("dns.yaml", manifest));
    }

    private List<String> moreRecords() {
        try {
            return Files.exists(run.file(RECORDS)) ? Files.readAllLines(run.file(RECORDS)) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As if each Node had pulled it. */
    void load(Path archive, String name) {
        for (Path node : onEach("lib")) {
            // The address of a socket must be short.
            var ctr = List.of(
                    "env",
                    "-C",
                    node.toString(),
                    tools.node().resolve("bin/ctr").toString(),
                    "--address=/proc/self/cwd/containerd.sock",
                    "--namespace=k8s.io",
                    "images");
            var said = Command.run(CityProcesses.join(ctr, List.of("import", archive.toString())));
            Command.run(CityProcesses.join(
                    ctr, List.of("tag", "--force", said.replaceFirst("(?s).*?unpacking (\\S+).*", "$1"), name)));
        }
    }

    int count() {
        return count;
    }

    Folder volumes() {
        return folder.folder("volumes");
    }

    PodProcesses pods() {
        return new PodProcesses(onEach("log/pods"));
    }

    PodAddresses addresses() {
        return new PodAddresses(onEach("lib/cni/results"));
    }

    @Override
    public void close() {
        stopWatching();
        logs.close();
    }
}
