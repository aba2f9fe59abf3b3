package dev.siaga.patroni;

import dev.siaga.adapter.postgres.SettingsClient;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.Remembered;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.rules.failover.model.CommitSettings;
import dev.siaga.rules.failover.model.Member;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Asks the own city's primary every second whether its commits wait, if the CityCluster names a login for that. */
@Singleton
public class CommitSettingsPoll {
    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    /** Only one poll of an estate runs at a time. */
    private static final class State {
        private volatile long dueAt;

        State(EstateRuntime estate) {
            dueAt = estate.clock().nanoTime();
        }
    }

    private final PostgresLogins logins;
    private final SettingsClient postgres;
    private final Remembered<State> states = new Remembered<>(State::new);

    public CommitSettingsPoll(PostgresLogins logins, SettingsClient postgres) {
        this.logins = logins;
        this.postgres = postgres;
    }

    /** Commits also wait before a switchover of an asynchronous estate. */
    public boolean due(EstateRuntime estate) {
        return estate.local().postgresSecret().isPresent()
                && !estate.stopped()
                && estate.evidence().running(Member.Role.PRIMARY).isPresent()
                && estate.evidence()
                        .settings()
                        .flatMap(settings -> settings.awaited().names())
                        .isPresent()
                && estate.clock().nanoTime() - states.of(estate).dueAt >= 0;
    }

    public void poll(EstateRuntime estate) {
        Optional<String> secret = estate.local().postgresSecret();
        Optional<Member.Running> primary = estate.evidence().running(Member.Role.PRIMARY);
        if (secret.isEmpty() || primary.isEmpty()) {
            return;
        }
        CommitSettings answer = read(estate, secret.get(), primary.get());
        if (estate.streams().commits().polled(primary.get().name(), answer)) {
            estate.looks().hurry();
        }
        states.of(estate).dueAt =
                estate.clock().nanoTime() + (answer instanceof CommitSettings.Read ? EVERY : AFTER_FAILURE).toNanos();
    }

    private CommitSettings read(EstateRuntime estate, String secret, Member.Running primary) {

        try {
            return postgres.read(primary.address(), logins.port(estate, primary), logins.login(estate, secret));
        } catch (NamedSecrets.Unreadable e) {
            return new CommitSettings.Unknown(e.getMessage());
        }
    }
}
