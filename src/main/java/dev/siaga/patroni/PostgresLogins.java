package dev.siaga.patroni;

import dev.siaga.adapter.patroni.MemberRecord;
import dev.siaga.adapter.postgres.SettingsClient;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.operator.Purpose;
import dev.siaga.rules.failover.model.Member;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** How Siaga logs in to a member by SQL, with the Secret that {@code spec.patroni.postgresSecret} names. */
@Singleton
public class PostgresLogins {
    private static final Duration SECRET_FOR = Duration.ofMinutes(1);
    private static final int USUAL_PORT = 5432;

    private record KnownLogin(String secret, SettingsClient.Login login, long readAt) {}

    private final KubernetesClient client;
    private final PatroniMembers members;
    private final PerEstate<AtomicReference<KnownLogin>> logins = new PerEstate<>(_ -> new AtomicReference<>());

    public PostgresLogins(KubernetesClient client, PatroniMembers members) {
        this.client = client;
        this.members = members;
    }

    int port(EstateState estate, Member.Running member) {
        return members.pod(estate.local(), member.name())
                .map(pod -> MemberRecord.databasePort(pod.getMetadata().getAnnotations())
                        .orElse(USUAL_PORT))
                .orElse(USUAL_PORT);
    }

    /** While the API server is away, the login from before stays in use. */
    SettingsClient.Login login(EstateState estate, String secret) {
        AtomicReference<KnownLogin> state = logins.of(estate);
        long now = estate.clock().nanoTime();
        Optional<KnownLogin> known =
                Optional.ofNullable(state.get()).filter(last -> last.secret().equals(secret));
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
        state.set(new KnownLogin(secret, login, now));
        return login;
    }
}
