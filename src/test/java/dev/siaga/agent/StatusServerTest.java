package dev.siaga.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusServerTest {
    private static final String OPERATOR = "127.0.0.1";
    private static final String OTHER_POD = "127.0.0.2";

    private final List<Socket> open = new ArrayList<>();
    private ServerSocket listener;

    @BeforeEach
    void start() throws IOException {
        listener = new ServerSocket(0, 1024, InetAddress.ofLiteral(OPERATOR));
        var server =
                new StatusServer(listener, request -> new StatusServer.Reply(200, request.token() + request.line()));
        Thread.ofPlatform().daemon().start(() -> {
            try {
                server.serve();
            } catch (IOException | InterruptedException _) {
                // The test has ended.
            }
        });
    }

    @AfterEach
    void stop() throws IOException {
        listener.close();
        for (Socket socket : open) {
            socket.close();
        }
    }

    @Test
    void a_caller_with_too_many_connections_loses_its_own_and_the_others_are_answered() throws IOException {
        Socket earlier = connect(OPERATOR);
        Socket oldest = connect(OTHER_POD);
        for (int i = 0; i < 2 * StatusServer.MOST_CONNECTIONS; i++) {
            connect(OTHER_POD);
        }

        assertTrue(ask(connect(OPERATOR), "GET /liveness HTTP/1.1\r\n\r\n").endsWith("/liveness"));
        assertTrue(
                ask(earlier, "GET /status?recheck HTTP/1.1\r\nHost: db\r\n\r\n").endsWith("/status?recheck"));
        oldest.setSoTimeout(1000);
        assertEquals(-1, oldest.getInputStream().read());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT /status HTTP/1.1\r\n\r\n", "\r\n\r\n", "GET /status"})
    void what_is_no_whole_get_or_post_is_refused(String request) throws IOException {
        assertTrue(ask(connect(OPERATOR), request).startsWith("HTTP/1.1 400"));
    }

    @Test
    void the_token_is_read_however_the_header_is_spelt() throws IOException {
        assertTrue(
                ask(connect(OPERATOR), "POST /checkpoint HTTP/1.1\r\nHost: db\r\nauthorization: Bearer a.b.c\r\n\r\n")
                        .endsWith("\r\na.b.cPOST /checkpoint"));
    }

    private Socket connect(String from) throws IOException {
        open.add(new Socket(listener.getInetAddress(), listener.getLocalPort(), InetAddress.ofLiteral(from), 0));
        return open.getLast();
    }

    private static String ask(Socket socket, String request) throws IOException {
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        socket.shutdownOutput();
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
