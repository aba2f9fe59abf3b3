package dev.siaga.lab;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** A Git repository with the branch {@code main}, which clients on this loopback address can clone by Git's smart HTTP protocol. */
public final class GitServer implements AutoCloseable {
    private static final String GREETING = "001e# service=git-upload-pack\n0000";

    private final Folder files;
    private final HttpServer server;

    GitServer(Folder files) {
        this.files = files;
        git("init", "--initial-branch=main");
        commit("Begin");
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/estate.git/info/refs", exchange -> serve(exchange, true));
        server.createContext("/estate.git/git-upload-pack", exchange -> serve(exchange, false));
        server.start();
    }

    String url() {
        return "http://127.0.0.1:%d/estate.git".formatted(server.getAddress().getPort());
    }

    /** Writes a file for the next commit. */
    public void write(String folder, String name, String text) {
        files.folder(folder).write(name, text);
    }

    /** Where a file of the next commit is. */
    public Path file(String folder, String name) {
        return files.folder(folder).file(name);
    }

    /** Commits all files, and answers the commit's ID. */
    String commit(String message) {
        git("add", "--all");
        git("-c", "user.name=lab", "-c", "user.email=lab@lab.invalid", "commit", "--allow-empty", "-m", message);
        return git("rev-parse", "HEAD");
    }

    private String git(String... words) {
        return Command.run(CityProcesses.join(List.of("git", "-C", files.path().toString()), List.of(words)));
    }

    private void serve(HttpExchange exchange, boolean references) throws IOException {
        var command = new ProcessBuilder("git", "upload-pack", "--stateless-rpc")
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        if (references) {
            command.command().add("--advertise-refs");
        }
        command.command().add(files.path().toString());
        try (exchange) {
            Process git = command.start();
            try (var request = git.getOutputStream()) {
                exchange.getRequestBody().transferTo(request);
            }
            exchange.getResponseHeaders()
                    .set("Content-Type", "application/x-git-upload-pack-" + (references ? "advertisement" : "result"));
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
            if (references) {
                exchange.getResponseBody().write(GREETING.getBytes(StandardCharsets.US_ASCII));
            }
            git.getInputStream().transferTo(exchange.getResponseBody());
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
