package dev.siaga.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The roads between cities without anything at their ends but a listener. */
class DistanceIT {
    private static final List<City> TWO = List.of(City.JAKARTA, City.BANDUNG);
    private static final String ANSWER = """
            import hashlib, socket
            server = socket.create_server(('%s', 7001))
            while True:
                talk, _ = server.accept()
                talk.sendall(hashlib.file_digest(talk.makefile('rb'), 'sha256').digest())
                talk.close()
            """;
    /** The quickest of several: a busy machine only adds time. */
    private static final String ASK = """
            import socket, time
            def took():
                begun = time.monotonic()
                socket.create_connection(('%s', 7001), 5).close()
                return time.monotonic() - begun
            print(min(took() for _ in range(9)) * 1000)
            """;

    private static final String SEND = """
            import hashlib, os, socket
            sent = os.urandom(16 << 20)
            talk = socket.create_connection(('%s', 7001), 2)
            talk.settimeout(60)
            talk.sendall(sent)
            talk.shutdown(socket.SHUT_WR)
            assert talk.recv(32) == hashlib.sha256(sent).digest()
            """;

    private Network network;
    private Process answers;

    @BeforeEach
    void connect() throws IOException, InterruptedException {
        network = Network.create(TWO);
        answers = listen();
    }

    @AfterEach
    void disconnect() {
        answers.destroyForcibly();
        network.remove();
    }

    @Test
    void a_segment_of_wal_arrives_whole_and_nothing_leaves_an_unplugged_city() throws Exception {
        try (var distance = Distance.between(TWO, Duration.ofMillis(15))) {
            var send = in(City.JAKARTA, SEND.formatted(City.BANDUNG.hostIp()));
            Command.run(send);

            distance.unplug(City.JAKARTA);

            String said = Command.attempt(send).output();
            assertTrue(said.contains("timed out"), said);
        }
    }

    @Test
    void a_question_from_city_to_city_takes_as_much_longer_as_the_way_and_no_longer_afterwards() throws Exception {
        try (var _ = Distance.between(TWO, Duration.ofMillis(200))) {
            var far = ask();
            assertTrue(far >= 200 && far < 300, "there and back: " + far + " ms");
        }
        var near = ask();
        assertTrue(near < 20, "without the distance: " + near + " ms");
    }

    private static Process listen() throws IOException, InterruptedException {
        var process = new ProcessBuilder(in(City.BANDUNG, ANSWER.formatted(City.BANDUNG.hostIp())))
                .inheritIO()
                .start();
        Patience.until(
                "the listener",
                Duration.ofSeconds(20),
                () -> Command.attempt(in(City.BANDUNG, ASK.formatted(City.BANDUNG.hostIp())))
                                .exitCode()
                        == 0,
                () -> "");
        return process;
    }

    private static double ask() {
        return Double.parseDouble(Command.run(in(City.JAKARTA, ASK.formatted(City.BANDUNG.hostIp())))
                .strip());
    }

    private static List<String> in(City city, String program) {
        return List.of("nsenter", "--net=" + Path.of("/run/netns", city.hostNamespace()), "python3", "-c", program);
    }
}
