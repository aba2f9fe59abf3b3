package dev.siaga.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An API server that notes each request, and that can tell whether requests come together. A request is written as {@code GET /path}. */
public final class ImitatedApi implements AutoCloseable {
    private static final int PATIENCE_SECONDS = 8;

    private record Answer(int code, String body) {}

    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Map<String, CountDownLatch> held = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private volatile boolean waitedInVain;

    public ImitatedApi() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", this::serve);
        server.start();
    }

    /** @param requests a regular expression. What none matches isn't found */
    public void answer(String requests, int code, String body) {
        answers.put(requests, new Answer(code, body));
    }

    void list(String requests, Stream<String> items) {
        answer(requests, 200, "{\"items\": [%s]}".formatted(String.join(",", items.toList())));
    }

    /** The first of these requests are answered only when as many wait as the plugin may send at once. */
    public void hold(String requests) {
        held.put(requests, new CountDownLatch(Concurrently.AT_ONCE));
    }

    /** Whether those that were held came together. */
    public boolean cameTogether() {
        return !waitedInVain && held.values().stream().allMatch(missing -> missing.getCount() == 0);
    }

    public List<String> requests(String matching) {
        return requests.stream().filter(request -> request.matches(matching)).toList();
    }

    public Cluster cluster() {
        return new Cluster(
                "jakarta",
                new KubernetesClientBuilder()
                        .withConfig(new ConfigBuilder()
                                .withAutoConfigure(false)
                                .withMasterUrl(url())
                                .build())
                        .build(),
                "shop");
    }

    /** All that a command prints. */
    String run(Path folder, String command) throws IOException {
        var out = new StringWriter();
        Plugin.run(
                new PrintWriter(out),
                new PrintWriter(out),
                (command + " --kubeconfig " + kubeconfig(folder)).split(" "));
        return out.toString();
    }

    Path kubeconfig(Path folder) throws IOException {
        return Files.writeString(folder.resolve("config"), """
                current-context: jakarta
                clusters: [{name: c, cluster: {server: "%s"}}]
                contexts: [{name: jakarta, context: {cluster: c, namespace: shop}}]
                """.formatted(url()));
    }

    private String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            requests.add(request);
            exchange.getRequestBody().readAllBytes();
            matching(held, request).forEach(this::await);
            Answer answer = matching(answers, request).findFirst().orElse(new Answer(404, "{}"));
            byte[] body = answer.body().getBytes(UTF_8);
            exchange.getResponseHeaders().set("Connection", "close"); // a kept connection delays each small answer
            exchange.sendResponseHeaders(answer.code(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private void await(CountDownLatch missing) {
        missing.countDown();
        try {
            if (!waitedInVain && !missing.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                waitedInVain = true;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static <V> Stream<V> matching(Map<String, V> byRequests, String request) {
        return byRequests.keySet().stream().filter(request::matches).map(byRequests::get);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
