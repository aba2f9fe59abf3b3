package dev.siaga.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A {@link LocalSession} that is opened when it is needed, and kept for the next query. One thread uses it at a time. */
final class KeptSession {
    private final Path socket;
    private Optional<LocalSession> session = Optional.empty();

    KeptSession(Path socket) {
        this.socket = socket;
    }

    /** PostgreSQL may have ended a session that was kept, so a failure on that one gets a second try. */
    List<String> ask(String query) throws IOException {
        boolean kept = session.isPresent();
        try {
            if (!kept) {
                session = Optional.of(new LocalSession(socket, false));
            }
            return session.get().ask(query);
        } catch (IOException e) {
            close();
            if (kept && !Thread.currentThread().isInterrupted()) {
                return ask(query);
            }
            throw e;
        }
    }

    void close() {
        session.ifPresent(LocalSession::close);
        session = Optional.empty();
    }
}
