package dev.siaga.adapter.etcd;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The application's settings, but with these members, with this certificate, and with this user. */
public record OtherEndpoints(
        QuorumSettings settings,
        List<URI> members,
        @Override String tls,
        @Override Optional<String> user,
        @Override Optional<Path> passwordFile,
        @Override Duration attempt,
        @Override int maxAnswer)
        implements QuorumSettings {
    OtherEndpoints(QuorumSettings settings, List<URI> members) {
        this(settings, members, settings.tls(), settings.user(), settings.passwordFile());
    }

    public OtherEndpoints(
            QuorumSettings settings,
            List<URI> members,
            String tls,
            Optional<String> user,
            Optional<Path> passwordFile) {
        this(settings, members, tls, user, passwordFile, settings.attempt(), settings.maxAnswer());
    }

    @Override
    public Optional<List<URI>> endpoints() {
        return Optional.of(members);
    }

    /** The same for answers that a busy machine takes long to read. */
    OtherEndpoints patient(Duration each) {
        return new OtherEndpoints(settings, members, tls, user, passwordFile, each, maxAnswer);
    }

    /** The same where a test needs an answer that is too long: the usual limit takes a busy machine minutes to reach. */
    public OtherEndpoints readingAtMost(int bytes) {
        return new OtherEndpoints(settings, members, tls, user, passwordFile, attempt, bytes);
    }

    @Override
    public Duration avoid() {
        return settings.avoid();
    }
}
