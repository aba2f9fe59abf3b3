package dev.siaga.lab.scale;

import dev.siaga.incident.OperatorProcess;
import dev.siaga.lab.Niceness;
import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import dev.siaga.lab.slo.Usage;
import dev.siaga.operator.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One operator process for each shard. The first shard is the default one. */
final class ScaleOperators implements AutoCloseable {
    private final SingleCity city;
    private final Path folder;
    private final int shards;
    private final int estates;
    private final List<OperatorProcess> processes = new ArrayList<>();

    ScaleOperators(SingleCity city, Path folder, int shards, int estates) {
        if (shards < 1 || shards > estates) {
            throw new IllegalArgumentException("SHARDS must be from 1 to ESTATES");
        }
        this.city = city;
        this.folder = folder;
        this.shards = shards;
        this.estates = estates;
    }

    int shards() {
        return shards;
    }

    /** Numbers beyond the last shard begin again with the first. */
    Shard shard(int number) {
        return number % shards == 0 ? Shard.DEFAULT : new Shard("s" + number % shards);
    }

    /** The default shard starts last: it would take the estates of a shard that has never run. */
    void start(List<String> options) throws IOException {
        var certificates = Files.createDirectories(folder.resolve("certificates"));
        Files.copy(city.quorumCredentials().resolve("ca.crt"), certificates.resolve("ca.crt"));
        Files.copy(city.quorumCredentials().resolve("client.crt"), certificates.resolve("tls.crt"));
        Files.copy(city.quorumCredentials().resolve("client.key"), certificates.resolve("tls.key"));
        for (var number = 1; number < shards; number++) {
            var shard = shard(number);
            var process = start(shard, Files.createDirectories(folder.resolve(shard.name())), number + 1, options);
            var lease = city.client().leases().inNamespace("siaga-system").withName(shard.leaderLease());
            Patience.until("the shard " + shard, Duration.ofMinutes(2), () -> lease.get() != null);
            Niceness.reset(process.pid());
            processes.add(process);
        }
        processes.addFirst(start(Shard.DEFAULT, folder, 0, options));
    }

    /** As a Deployment does it: the old operator of the default shard ends once the new one is ready. */
    void replaceDefault(List<String> options) throws IOException {
        try (var old = processes.getFirst()) {
            var next = start(Shard.DEFAULT, Files.createDirectories(folder.resolve("upgraded")), 1, options);
            processes.set(0, next);
            next.awaitReady();
            Niceness.reset(next.pid()); // from now on the permits depend on it
            old.stop();
        }
    }

    private OperatorProcess start(Shard shard, Path logs, int replica, List<String> options) {
        var settings = new ArrayList<>(List.of(
                "-Dsiaga.certificates=" + folder.resolve("certificates"),
                "-Dsiaga.leader.lease=10S",
                "-Dsiaga.ways=true",
                "-Dsiaga.shard=" + shard,
                "-Dsiaga.quorum.endpoints=" + String.join(",", SingleCity.quorumEndpoints())));
        // Half as much again leaves room for the estates that change their shard.
        settings.add("-Dsiaga.max-estates=" + Math.ceilDiv(estates * 3, shards * 2));
        var process = new OperatorProcess(city, logs, replica);
        process.start(options, settings);
        return process;
    }

    long defaultPid() {
        return processes.getFirst().pid();
    }

    /** What the processors gave all of them so far. */
    Duration cpu() {
        return processes.stream().map(OperatorProcess::cpu).reduce(Duration.ZERO, Duration::plus);
    }

    /** Of all together. */
    Usage usage() throws IOException {
        var sum = new Usage(0, 0, 0, 0);
        for (OperatorProcess process : processes) {
            var one = Usage.of(process.pid());
            sum = new Usage(
                    sum.cpuSeconds() + one.cpuSeconds(),
                    sum.residentMebibytes() + one.residentMebibytes(),
                    sum.peakMebibytes() + one.peakMebibytes(),
                    sum.threads() + one.threads());
        }
        return sum;
    }

    @Override
    public void close() {
        processes.forEach(OperatorProcess::close);
    }
}
