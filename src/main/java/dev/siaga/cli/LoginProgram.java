package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/** The {@code exec} of a kubeconfig's user, run as kubectl runs it: without a shell, and with the terminal for what it says and asks. */
final class LoginProgram {
    /** Cities are asked at the same time, but a person answers one question after another. */
    private static final Object TERMINAL = new Object();

    /** What the program didn't give is empty. */
    record Login(String token, String certificate, String key, Instant end) {}

    private final ExecConfig exec;
    private final Path kubeconfig;
    private final Map<String, Object> cluster;
    private Login last;

    /** @param cluster what the program is told of it; empty for nothing */
    LoginProgram(ExecConfig exec, Path kubeconfig, Map<String, Object> cluster) {
        if (exec.getCommand() == null || exec.getApiVersion() == null) {
            throw new Problem("exec needs a command and an apiVersion: add them in " + kubeconfig);
        }
        this.exec = exec;
        this.kubeconfig = kubeconfig;
        this.cluster = cluster;
    }

    synchronized Login login() {
        return last != null && Instant.now().isBefore(last.end()) ? last : anew();
    }

    /** Another city may have replaced it already. */
    synchronized String insteadOf(String refusedToken) {
        return (last.token().equals(refusedToken) ? anew() : login()).token();
    }

    private Login anew() {
        try {
            boolean interactive = interactive();
            synchronized (interactive ? TERMINAL : this) {
                last = read(run(interactive));
            }
            return last;
        } catch (IOException _) {
            throw problem("can't be started: "
                    + Objects.requireNonNullElse(exec.getInstallHint(), "install it, or correct exec.command")
                            .strip());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw problem("was interrupted");
        }
    }

    private boolean interactive() throws IOException, InterruptedException {
        if ("Never".equals(exec.getInteractiveMode())) {
            return false;
        }
        // Java's console says no as soon as the output goes into a pipe.
        boolean terminal = new ProcessBuilder("/bin/sh", "-c", "test -t 0")
                        .redirectInput(Redirect.INHERIT)
                        .start()
                        .waitFor()
                == 0;
        if (!terminal && "Always".equals(exec.getInteractiveMode())) {
            throw problem("needs a terminal, and standard input is none: use one, or change exec.interactiveMode");
        }
        return terminal;
    }

    private String run(boolean interactive) throws IOException, InterruptedException {
        String command = exec.getCommand();
        var program = new ProcessBuilder(
                        command.contains("/")
                                ? kubeconfig.resolveSibling(command).toString()
                                : command)
                .redirectError(Redirect.INHERIT)
                .redirectInput(interactive ? Redirect.INHERIT : Redirect.PIPE);
        Kubeconfig.each(exec.getArgs()).forEach(program.command()::add);
        Kubeconfig.each(exec.getEnv())
                .forEach(one -> program.environment().put(one.getName(), Objects.toString(one.getValue(), "")));
        Map<String, Object> spec = cluster.isEmpty()
                ? Map.of("interactive", interactive)
                : Map.of("interactive", interactive, "cluster", cluster);
        program.environment()
                .put(
                        "KUBERNETES_EXEC_INFO",
                        Serialization.asJson(
                                Map.of("kind", "ExecCredential", "apiVersion", exec.getApiVersion(), "spec", spec)));
        Process process = program.start();
        process.getOutputStream().close();
        String answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw problem("failed with exit code %d: log in again".formatted(process.exitValue()));
        }
        return answer.strip();
    }

    /** No message quotes the answer, since it may hold a secret. */
    private Login read(String answer) {
        JsonNode credential;
        Login login;
        try {
            credential = Serialization.unmarshal(answer, JsonNode.class);
            JsonNode status = credential.path("status");
            String end = status.path("expirationTimestamp").asText("");
            login = new Login(
                    status.path("token").asText(""),
                    status.path("clientCertificateData").asText(""),
                    status.path("clientKeyData").asText(""),
                    end.isEmpty() ? Instant.MAX : Instant.parse(end));
        } catch (RuntimeException _) {
            throw problem("gave no ExecCredential: see what it prints");
        }
        if (login.token().isEmpty()
                && (login.certificate().isEmpty() || login.key().isEmpty())) {
            throw problem("gave no token, and no certificate with its key: see what it prints");
        }
        if (!exec.getApiVersion().equals(credential.path("apiVersion").asText())) {
            throw problem(
                    "doesn't answer in %s: update it, or correct exec.apiVersion".formatted(exec.getApiVersion()));
        }
        return login;
    }

    private Problem problem(String what) {
        return new Problem("the login program %s of %s %s".formatted(exec.getCommand(), kubeconfig, what));
    }
}
