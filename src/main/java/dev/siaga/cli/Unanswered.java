package dev.siaga.cli;

import io.vertx.core.http.HttpClosedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Why an API server gave no answer, in kubectl's own words: those are what people look for. */
final class Unanswered {
    private static final String UNABLE = "Unable to connect to the server: ";
    private static final String UNVERIFIED = UNABLE + "tls: failed to verify certificate: x509: certificate ";
    private static final int MOST_CAUSES = 20;

    private Unanswered() {}

    /** Empty when it wasn't the connection that failed. */
    static Optional<String> why(Throwable thrown, URI server) {
        List<Throwable> causes = Stream.iterate(thrown, cause -> cause != null, Throwable::getCause)
                .limit(MOST_CAUSES)
                .toList();
        // The innermost says most: a refused certificate comes wrapped in an alert, and that in a lost connection.
        return causes.reversed().stream()
                .flatMap(cause -> why(cause, server.getHost(), server.getAuthority()).stream())
                .findFirst();
    }

    private static Optional<String> why(Throwable cause, String host, String authority) {
        String message = String.valueOf(cause.getMessage());
        return Optional.ofNullable(
                switch (cause) {
                    case UnknownHostException _ -> UNABLE + "dial tcp: lookup %s: no such host".formatted(host);
                    case CertificateExpiredException _ -> UNVERIFIED + "has expired or is not yet valid";
                    case CertificateNotYetValidException _ -> UNVERIFIED + "has expired or is not yet valid";
                    case CertPathBuilderException _ -> UNVERIFIED + "signed by unknown authority";
                    case CertPathValidatorException _ -> UNVERIFIED + "signed by unknown authority";
                    case Exception e
                    when message.startsWith("No subject alternative") || message.startsWith("No name") ->
                        UNVERIFIED + "is valid for other names, not " + host;
                    case SSLException _
                    when message.contains("not an SSL/TLS record") ->
                        UNABLE + "http: server gave HTTP response to HTTPS client";
                    case SSLException _ -> UNABLE + "tls: " + message;
                    case SocketTimeoutException _ -> timeout(authority);
                    case TimeoutException _ -> timeout(authority);
                    case NoRouteToHostException _ ->
                        UNABLE + "dial tcp %s: connect: no route to host".formatted(authority);
                    case ConnectException _ when message.contains("timed out") -> timeout(authority);
                    case ConnectException _
                    when message.contains("refused") ->
                        "The connection to the server %s was refused - did you specify the right host or port?"
                                .formatted(authority);
                    case HttpClosedException _ -> UNABLE + "unexpected EOF";
                    case IOException _ -> UNABLE + message;
                    default -> null;
                });
    }

    private static String timeout(String authority) {
        return UNABLE + "dial tcp %s: i/o timeout".formatted(authority);
    }
}
