package dev.siaga.agent;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Kills a primary that has no permission, and a standby that is being promoted. The instance manager goes too: it would
 * start PostgreSQL again, while a new one must first get the Lease, which the API server refuses.
 */
final class PrimaryFence {
    private final Path data;
    private final PodProcesses processes;
    /** The postmaster that was told to promote. PostgreSQL removes the signal file before the promotion is over. */
    private volatile long promoting;
    /** The instance managers that have run a primary. They need no new Lease to start it again. */
    private List<ProcessHandle> managers = List.of();

    private volatile long knownPrimary;

    PrimaryFence(Path data, PodProcesses processes) {
        this.data = data;
        this.processes = processes;
    }

    /** Answers whether it has killed something. */
    boolean enforce(boolean permitted) {
        Optional<Postmaster> postmaster = Postmaster.of(data, processes).filter(Postmaster::reachable);
        long pid = postmaster.map(Postmaster::pid).orElse(0L);
        // A postmaster that starts first removes a signal file that was left behind.
        boolean signalled =
                postmaster.filter(found -> !found.starting()).isPresent() && Files.exists(data.resolve("promote"));
        boolean standby = Files.exists(data.resolve("standby.signal"));
        promoting = standby && pid != 0 && (signalled || promoting == pid) ? pid : 0;
        // In a demotion standby.signal may be written before the primary has stopped.
        boolean primary = pid != 0 && (!standby || promoting != 0 || knownPrimary == pid);
        if (pid == 0) {
            knownPrimary = 0;
        }
        if (primary && knownPrimary != pid) {
            knownPrimary = pid;
            managers = processes.instanceManagers();
        } else if (standby && !primary) {
            managers = List.of();
        }
        if (permitted || !primary && managers.isEmpty()) {
            return false;
        }
        boolean running = primary || managers.stream().anyMatch(ProcessHandle::isAlive);
        if (running) {
            managers.forEach(ProcessHandle::destroyForcibly);
            processes.postgres().forEach(ProcessHandle::destroyForcibly);
        }
        managers = List.of();
        return running;
    }

    boolean standby() {
        return (knownPrimary == 0 || promoting != 0) && Files.exists(data.resolve("standby.signal"));
    }

    boolean promoting() {
        return promoting != 0 || Files.exists(data.resolve("promote"));
    }
}
