package dev.siaga.adapter.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.ClientsOnly;
import dev.siaga.adapter.RawPeer;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@TestProfile(ClientsOnly.class)
class ReadAheadTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** More than the buffers of a connection hold. */
    private static final int LENGTH = 48 << 20;

    @Path("")
    interface Download extends Closeable {
        @GET
        Response get();
    }

    @ParameterizedTest
    @CsvSource({"128, 30, true", "1, 1, false"})
    void an_answer_arrives_before_it_is_read_but_only_up_to_the_limit(int mebibytes, int seconds, boolean arrives)
            throws IOException, InterruptedException {
        byte[] body = new byte[LENGTH];
        new Random(1).nextBytes(body);
        var sent = new CountDownLatch(1);
        try (var peer = RawPeer.that((_, in, out) -> {
                    out.write("HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n"
                            .formatted(LENGTH)
                            .getBytes(StandardCharsets.US_ASCII));
                    out.write(body);
                    sent.countDown();
                    in.readAllBytes();
                });
                Download client = RestClients.to(peer.address(), PATIENCE, PATIENCE)
                        .register(new ReadAhead(mebibytes << 20))
                        .build(Download.class);
                Response answer = client.get()) {
            assertEquals(arrives, sent.await(seconds, TimeUnit.SECONDS));
            assertArrayEquals(body, answer.readEntity(InputStream.class).readAllBytes());
        }
    }
}
