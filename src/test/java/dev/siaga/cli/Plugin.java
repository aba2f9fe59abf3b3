package dev.siaga.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.lab.OperatorProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** What `kubectl siaga` says, for tests that read it. */
public final class Plugin {
    private static final Path SCRIPTS = Path.of("tools/kubectl").toAbsolutePath();

    private static Path released;

    private Plugin() {}

    /** Runs one command line and gives its exit code: in this JVM, or by the executable that {@code SIAGA_NATIVE} names. */
    public static int run(PrintWriter out, PrintWriter err, String... arguments) {
        return OperatorProgram.chosen()
                .executable()
                .map(file -> natively(file, out, err, arguments))
                .orElseGet(() -> KubectlSiaga.run(
                        KubectlSiaga.commandLine(arguments).setOut(out).setErr(err), arguments));
    }

    private static int natively(Path executable, PrintWriter out, PrintWriter err, String... arguments) {
        try (var readers = Executors.newVirtualThreadPerTaskExecutor()) {
            var launcher = new ProcessBuilder(
                    released(executable).resolve("kubectl-siaga").toString());
            launcher.command().addAll(List.of(arguments));
            // Tests can't change their own environment, so they name a kubeconfig by the client's property.
            Optional.ofNullable(System.getProperty("kubeconfig"))
                    .ifPresent(files -> launcher.environment().put("KUBECONFIG", files));
            // Two readers would mix their lines differently at each run.
            Process process = launcher.redirectErrorStream(out == err).start();
            try {
                Future<Long> said =
                        readers.submit(() -> process.inputReader(UTF_8).transferTo(out));
                readers.submit(() -> process.errorReader(UTF_8).transferTo(err)).get();
                said.get();
                return process.waitFor();
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException | ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** The folder to put on the PATH. */
    public static Path folder() {
        return OperatorProgram.chosen().executable().map(Plugin::released).orElse(SCRIPTS);
    }

    /** The scripts beside the executable, as a release has them. */
    private static synchronized Path released(Path executable) {
        try {
            if (released == null) {
                released = Files.createTempDirectory("plugin");
                released.toFile().deleteOnExit();
                Files.createSymbolicLink(released.resolve("siaga"), executable)
                        .toFile()
                        .deleteOnExit();
                for (String script : List.of("kubectl-siaga", "kubectl_complete-siaga")) {
                    Files.copy(SCRIPTS.resolve(script), released.resolve(script))
                            .toFile()
                            .deleteOnExit();
                }
            }
            return released;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What `explain` says of a policy. */
    public static String explained(FailoverPolicy policy, Instant now) {
        return String.join("\n", ExplainText.of(policy, policy.getStatus(), now));
    }
}
