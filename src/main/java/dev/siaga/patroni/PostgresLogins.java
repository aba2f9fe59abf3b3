package dev.siaga.patroni;

import dev.siaga.adapter.patroni.MemberRecord;
import dev.siaga.adapter.postgres.SettingsClient;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.operator.Purpose;
import dev.siaga.operator.SecretCache;
import dev.siaga.rules.failover.model.Member;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.util.Map;

/** How Siaga logs in to a member by SQL, with the Secret that {@code spec.patroni.postgresSecret} names. */
@Singleton
public class PostgresLogins {

    private static final int USUAL_PORT = 5432;

    private final KubernetesClient client;
    private final PatroniMembers members;
    private final PerEstate<SecretCache<String, SettingsClient.Login>> logins =
            new PerEstate<>(estate -> new SecretCache<>(estate.clock()::nanoTime));

    public PostgresLogins(KubernetesClient client, PatroniMembers members) {
        this.client = client;
        this.members = members;
    }

    int port(EstateView estate, Member.Running member) {
        return members.pod(estate.local(), member.name())
                .map(pod -> MemberRecord.databasePort(pod.getMetadata().getAnnotations())
                        .orElse(USUAL_PORT))
                .orElse(USUAL_PORT);
    }

    SettingsClient.Login login(EstateView estate, String secret) {
        return logins.of(estate).get(secret, () -> {
            Map<String, String> texts =
                    new NamedSecrets(client, estate.local().namespace(), Purpose.PATRONI).texts(secret);
            return new SettingsClient.Login(
                    NamedSecrets.exact(secret, texts, "username").strip(),
                    NamedSecrets.exact(secret, texts, "password"),
                    texts.getOrDefault("dbname", "postgres").strip());
        });
    }
}
