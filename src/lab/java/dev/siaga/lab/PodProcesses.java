package dev.siaga.lab;

import dev.siaga.adapter.agent.AgentContainer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the processes of a city's Pods by their control groups. It doesn't ask the API server, which may be down. */
record PodProcesses(List<Path> logFolders) {
    PodProcesses {
        logFolders = List.copyOf(logFolders);
    }

    /** Of all its containers, the oldest first. */
    List<Long> of(String namespace, String pod) {
        String prefix = namespace + "_" + pod + "_";
        List<String> groups = logFolders.stream()
                .flatMap(folder -> Stream.ofNullable(folder.toFile().list()))
                .flatMap(Stream::of)
                .filter(name -> name.startsWith(prefix))
                .map(name -> "/pod" + name.substring(prefix.length()))
                .toList();
        return ProcessHandle.allProcesses()
                .map(ProcessHandle::pid)
                .filter(pid -> groups.stream().anyMatch(read(pid, "cgroup")::contains) && !isPause(pid))
                .sorted()
                .toList();
    }

    /** @param program if present, only its processes get the signal */
    void signal(String namespace, String pod, Signal signal, Optional<String> program) {
        var pids = of(namespace, pod).stream()
                .filter(pid -> program.map(read(pid, "comm").strip()::equals).orElse(true))
                .map(String::valueOf);
        // It fails for a process that has ended meanwhile, and still reaches the others.
        Command.attempt(Stream.concat(Stream.of("kill", "-" + signal), pids).toList());
    }

    /** Runs a line of shell in the Pod's first container that isn't the fencing agent, as root and with the container's environment. */
    String run(String namespace, String pod, String line) {
        long first = of(namespace, pod).stream()
                .filter(pid -> !read(pid, "environ").contains(AgentContainer.OPERATOR_NAMESPACE + "="))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("no Pod %s runs in the namespace %s".formatted(pod, namespace)));
        return Command.run(Stream.of(
                        List.of(
                                "nsenter",
                                "--target=" + first,
                                "--mount",
                                "--uts",
                                "--ipc",
                                "--net",
                                "--pid",
                                "--root",
                                "--wd",
                                "--",
                                "env",
                                "-i"),
                        Stream.of(read(first, "environ").split("\0", -1))
                                .filter(variable -> variable.contains("="))
                                .toList(),
                        List.of("sh", "-c", line))
                .flatMap(List::stream)
                .toList());
    }

    private static boolean isPause(long pid) {
        return read(pid, "comm").strip().equals("catatonit");
    }

    private static String read(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc/" + pid, file), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return ""; // it has ended
        }
    }
}
