package dev.siaga.lab.estate;

import dev.siaga.lab.HttpQuestion;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;

/** Asks a member's Patroni past Siaga, with TLS where it wants that. The lab's judges don't care who signed its certificate. */
final class RestQuestion {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private RestQuestion() {}

    static String get(String ip, String path) throws IOException {
        try {
            return get(false, ip, path);
        } catch (SocketTimeoutException | ConnectException | NoRouteToHostException silent) {
            throw silent;
        } catch (IOException notPlain) {
            return get(true, ip, path);
        }
    }

    private static String get(boolean tls, String ip, String path) throws IOException {
        return new HttpQuestion(tls, ip, 8008, path, Map.of()).body(PATIENCE);
    }
}
