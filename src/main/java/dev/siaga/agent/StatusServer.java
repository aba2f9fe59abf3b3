package dev.siaga.agent;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Answers one request without a body on each connection. When it has too many, the address with the most loses its oldest, so that no
 * caller can shut out the operator or the kubelet. The JDK's server can only refuse everybody alike.
 */
final class StatusServer {
    static final int MOST_CONNECTIONS = 64;
    private static final int LONGEST_REQUEST = 8192;
    private static final Pattern LINE = Pattern.compile("((?:GET|POST) \\S+) HTTP/");
    private static final Pattern TOKEN = Pattern.compile("(?im)^authorization: *bearer +(\\S+)");
    private static final int END_OF_REQUEST = 0x0d0a0d0a;
    private static final Duration IDLE = Duration.ofSeconds(5);

    record Reply(int status, String json) {}

    /**
     * @param line the method, a blank, and the path with its query
     * @param token the bearer token, or an empty text
     */
    record Request(String line, String token) {}

    interface Handler {
        Reply answer(Request request) throws IOException, InterruptedException;
    }

    private final ServerSocket listener;
    private final Handler handler;
    /** The oldest first. Only the thread that accepts uses it. */
    private final Map<InetAddress, Deque<Thread>> callers = new HashMap<>();

    StatusServer(ServerSocket listener, Handler handler) {
        this.listener = listener;
        this.handler = handler;
    }

    /** Ends only with an exception. */
    void serve() throws IOException, InterruptedException {
        while (true) {
            Socket connection = listener.accept();
            makeRoom();
            callers.computeIfAbsent(connection.getInetAddress(), _ -> new ArrayDeque<>())
                    .add(Thread.ofVirtual().start(() -> answer(connection)));
        }
    }

    private void makeRoom() throws InterruptedException {
        callers.values().forEach(threads -> threads.removeIf(thread -> !thread.isAlive()));
        callers.values().removeIf(Collection::isEmpty);
        if (callers.values().stream().mapToInt(Collection::size).sum() >= MOST_CONNECTIONS) {
            Thread oldest = callers.values().stream()
                    .max(Comparator.<Deque<Thread>>comparingInt(Collection::size)
                            .thenComparingLong(threads -> -threads.getFirst().threadId()))
                    .orElseThrow()
                    .removeFirst();
            oldest.interrupt(); // that closes the socket of a virtual thread
            oldest.join(IDLE);
        }
    }

    private void answer(Socket connection) {
        try (connection) {
            connection.setSoTimeout(Math.toIntExact(IDLE.toMillis()));
            Optional<Request> request = read(new BufferedInputStream(connection.getInputStream(), LONGEST_REQUEST));
            Reply reply = request.isPresent()
                    ? handler.answer(request.get())
                    : new Reply(HttpURLConnection.HTTP_BAD_REQUEST, "{}");
            String head =
                    "HTTP/1.1 %d \r\nContent-Type: application/json\r\nContent-Length: %d\r\nConnection: close\r\n\r\n"
                            .formatted(reply.status(), reply.json().getBytes(StandardCharsets.UTF_8).length);
            connection.getOutputStream().write((head + reply.json()).getBytes(StandardCharsets.UTF_8));
        } catch (IOException | InterruptedException _) {
            // The caller has gone, or had to make room.
        }
    }

    /** Empty unless it is a whole GET or POST. */
    private static Optional<Request> read(InputStream in) throws IOException {
        var request = new StringBuilder();
        for (int lastFour = 0; lastFour != END_OF_REQUEST; ) {
            int next = in.read();
            if (next < 0 || request.length() == LONGEST_REQUEST) {
                return Optional.empty();
            }
            request.append((char) next);
            lastFour = (lastFour << Byte.SIZE) | next;
        }
        Matcher line = LINE.matcher(request);
        Matcher token = TOKEN.matcher(request);
        return line.lookingAt()
                ? Optional.of(new Request(line.group(1), token.find() ? token.group(1) : ""))
                : Optional.empty();
    }
}
