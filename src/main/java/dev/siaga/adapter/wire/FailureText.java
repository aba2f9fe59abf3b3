package dev.siaga.adapter.wire;

import io.netty.handler.codec.CodecException;
import io.netty.handler.ssl.NotSslRecordException;
import io.vertx.core.VertxException;
import java.io.IOException;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.util.Arrays;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Why an exchange failed, in words that hold nothing of what the peer sent. Exceptions of a parser quote it, a greeting for one, and whoever names an
 * address must not read through Siaga what is behind it.
 */
public final class FailureText {
    private static final int DEEPEST = 20;
    /** The alerts of TLS by which a peer refuses ours. */
    private static final Pattern REFUSES_CERTIFICATE = Pattern.compile("fatal alert: (\\w*certificate|unknown_ca)");

    private FailureText() {}

    /** All trouble with certificates begins with "x509", as in etcd and kubectl: Java has no common word for it. */
    public static String of(Throwable failure) {
        String words = words(failure);
        if (root(failure) instanceof CertificateExpiredException) {
            return "x509: its certificate has ended (%s)".formatted(words);
        }
        boolean certificate = causes(failure).anyMatch(CertificateException.class::isInstance)
                || root(failure) instanceof SSLException
                        && REFUSES_CERTIFICATE.matcher(words).find();
        return certificate ? "x509: " + words : words;
    }

    private static String words(Throwable failure) {
        Throwable root = root(failure);
        if (root instanceof NotSslRecordException) {
            return "what answers there doesn't speak TLS";
        }
        String message = root.getMessage();
        return !speaksOfTheWay(failure) && fromParser(root)
                ? "what answers there doesn't speak HTTP"
                : message == null || message.isBlank()
                        ? root.getClass().getSimpleName()
                        : message.replaceAll("\\s+", " ").strip();
    }

    /** Exceptions of sockets, of TLS and of name servers never repeat what was received. */
    public static boolean speaksOfTheWay(Throwable failure) {
        Throwable root = root(failure);
        return root instanceof IOException
                || root instanceof GeneralSecurityException
                || root instanceof TimeoutException
                || root instanceof UnresolvedAddressException
                || root instanceof VertxException;
    }

    private static boolean fromParser(Throwable root) {
        return root instanceof CodecException
                || Arrays.stream(root.getStackTrace())
                        .anyMatch(at -> at.getClassName().startsWith("io.netty.handler.codec."));
    }

    private static Throwable root(Throwable failure) {
        return causes(failure).reduce(failure, (_, deeper) -> deeper);
    }

    static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(DEEPEST);
    }
}
