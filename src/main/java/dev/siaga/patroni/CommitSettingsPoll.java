package dev.siaga.patroni;

import dev.siaga.adapter.postgres.SettingsClient;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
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

    private final PostgresLogins logins;
    private final SettingsClient postgres;
    private final EstateTimer timer = new EstateTimer();

    public CommitSettingsPoll(PostgresLogins logins, SettingsClient postgres) {
        this.logins = logins;
        this.postgres = postgres;
    }

    /** Commits also wait before a switchover of an asynchronous estate. */
    public boolean due(EstateState estate) {
        return estate.local().postgresSecret().isPresent()
                && !estate.stopped()
                && estate.observation().running(Member.Role.PRIMARY).isPresent()
                && estate.observation()
                        .settings()
                        .flatMap(settings -> settings.awaited().names())
                        .isPresent()
                && timer.isDue(estate);
    }

    public void poll(EstateState estate) {
        Optional<String> secret = estate.local().postgresSecret();
        Optional<Member.Running> primary = estate.observation().running(Member.Role.PRIMARY);
        if (secret.isEmpty() || primary.isEmpty()) {
            return;
        }
        CommitSettings answer = read(estate, secret.get(), primary.get());
        if (estate.replication().commits().polled(primary.get().name(), answer)) {
            estate.schedule().hurry();
        }
        timer.dueIn(estate, answer instanceof CommitSettings.Read ? EVERY : AFTER_FAILURE);
    }

    private CommitSettings read(EstateState estate, String secret, Member.Running primary) {

        try {
            return postgres.read(primary.address(), logins.port(estate, primary), logins.login(estate, secret));
        } catch (NamedSecrets.Unreadable e) {
            return new CommitSettings.Unknown(e.getMessage());
        }
    }
}
