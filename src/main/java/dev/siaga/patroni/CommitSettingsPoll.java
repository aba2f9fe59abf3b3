package dev.siaga.patroni;

import dev.siaga.adapter.patroni.MemberRecord;
import dev.siaga.adapter.postgres.SettingsClient;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.Remembered;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.operator.Purpose;
import dev.siaga.rules.failover.model.CommitSettings;
import dev.siaga.rules.failover.model.Member;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Asks the own city's primary every second whether its commits wait, if the CityCluster names a login for that. */
@Singleton
public class CommitSettingsPoll {
    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);
    private static final Duration SECRET_FOR = Duration.ofMinutes(1);
    private static final int USUAL_PORT = 5432;

    private record KnownLogin(String secret, SettingsClient.Login login, long readAt) {}

    /** Only one poll of an estate runs at a time. */
    private static final class State {
        private volatile long dueAt;
        private volatile Optional<KnownLogin> login = Optional.empty();

        State(EstateRuntime estate) {
            dueAt = estate.clock().nanoTime();
        }
    }

    private final KubernetesClient client;
    private final PatroniMembers members;
    private final SettingsClient postgres;
    private final Remembered<State> states = new Remembered<>(State::new);

    public CommitSettingsPoll(KubernetesClient client, PatroniMembers members, SettingsClient postgres) {
        this.client = client;
        this.members = members;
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
        int port = members.pod(estate.local(), primary.name())
                .map(pod -> MemberRecord.databasePort(pod.getMetadata().getAnnotations())
                        .orElse(USUAL_PORT))
                .orElse(USUAL_PORT);
        try {
            return postgres.read(primary.address(), port, login(estate, secret));
        } catch (NamedSecrets.Unreadable e) {
            return new CommitSettings.Unknown(e.getMessage());
        }
    }

    /** While the API server is away, the login from before stays in use. */
    private SettingsClient.Login login(EstateRuntime estate, String secret) {
        State state = states.of(estate);
        long now = estate.clock().nanoTime();
        Optional<KnownLogin> known = state.login.filter(last -> last.secret().equals(secret));
        SettingsClient.Login login = known.map(KnownLogin::login).orElse(null);
        if (known.filter(last -> now - last.readAt() < SECRET_FOR.toNanos()).isPresent()) {
            return login;
        }
        try {
            Map<String, String> texts =
                    new NamedSecrets(client, estate.local().namespace(), Purpose.PATRONI).texts(secret);
            login = new SettingsClient.Login(
                    NamedSecrets.exact(secret, texts, "username").strip(),
                    NamedSecrets.exact(secret, texts, "password"),
                    texts.getOrDefault("dbname", "postgres").strip());
        } catch (NamedSecrets.Unreadable e) {
            if (known.isEmpty() || e.gone()) {
                throw e;
            }
        }
        state.login = Optional.of(new KnownLogin(secret, login, now));
        return login;
    }
}
