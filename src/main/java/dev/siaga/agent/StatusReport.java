package dev.siaga.agent;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.agent.AgentStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** Writes what {@code AgentStatus} reads of an instance of CloudNativePG. */
final class StatusReport {

    private final AgentSettings.CloudNativePg settings;
    private final PodProcesses processes;
    private final Launcher launcher;
    private final Deadline deadline;
    private final LocalDatabase postgres;
    private final LocalRewind rewind;
    private volatile Optional<ObjectNode> lastAnswer = Optional.empty();

    StatusReport(
            AgentSettings.CloudNativePg settings,
            PodProcesses processes,
            Launcher launcher,
            Deadline deadline,
            LocalDatabase postgres,
            LocalRewind rewind) {
        this.settings = settings;
        this.processes = processes;
        this.launcher = launcher;
        this.deadline = deadline;
        this.postgres = postgres;
        this.rewind = rewind;
    }

    /** The deadline is read first, and the files last: then no promotion slips between what is reported. */
    ObjectNode now() throws IOException, InterruptedException {
        ObjectNode status = JsonNodeFactory.instance
                .objectNode()
                .put("retryTimeoutMillis", settings.retryTimeout().toMillis())
                .put("permitted", deadline.holds());
        Optional<ObjectNode> answer = running() ? ask() : Optional.empty();
        State state = answer.isPresent() ? State.RUNNING : withoutAnswer();
        Optional<ObjectNode> last = answer.or(() -> lastAnswer).filter(_ -> state != State.NO_DATA);
        lastAnswer = last;
        last.ifPresent(database -> status.set("database", database));
        status.set("rewind", rewind.report(processes, System.nanoTime()));
        putRole(status);
        return status.put("state", state.name()).put("clockMillis", System.currentTimeMillis());
    }

    private void putRole(ObjectNode status) throws IOException {
        Optional<Long> pid = postmaster().map(Postmaster::pid);
        Optional<Launcher.Watched> watched =
                launcher.watched().filter(run -> pid.equals(Optional.of(run.postmaster())));
        boolean promoteFile = Files.exists(settings.data().resolve("promote"));
        // pg_rewind removes standby.signal for a while. The launcher puts it back before PostgreSQL starts.
        boolean standby = watched.filter(Launcher.Watched::primary).isEmpty()
                && (pid.isEmpty() && rewind.pending()
                        || Files.exists(settings.data().resolve("standby.signal")));
        // PostgreSQL removes the promote file before the promotion is over.
        boolean toldToPromote = watched.filter(Launcher.Watched::toldToPromote).isPresent();
        // A postmaster that has ended meanwhile needs no watcher.
        boolean unguarded = pid.isPresent()
                && watched.isEmpty()
                && postmaster().map(Postmaster::pid).equals(pid);
        status.put("promoting", promoteFile || standby && toldToPromote)
                .put("standby", standby)
                .put("unguarded", unguarded);
    }

    private boolean running() {
        boolean ready =
                postmaster().filter(found -> found.status().equals("ready")).isPresent();
        if (!ready) {
            postgres.disconnect();
        }
        return ready;
    }

    private Optional<Postmaster> postmaster() {
        return Postmaster.of(settings.data(), processes).filter(Postmaster::reachable);
    }

    private State withoutAnswer() {
        // A base backup writes this file last.
        if (!Files.exists(settings.data().resolve("global/pg_control"))) {
            return State.NO_DATA;
        }
        return postmaster()
                .map(found -> switch (found.status()) {
                    case "ready" -> State.UNRESPONSIVE;
                    case "stopping" -> State.STOPPING;
                    default -> State.STARTING;
                })
                .orElseGet(() -> rewind.pending() ? State.STARTING : State.STOPPED);
    }

    private Optional<ObjectNode> ask() throws InterruptedException {
        try {
            return Optional.of(postgres.status());
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
