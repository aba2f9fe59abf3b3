package dev.siaga.patroni;

import dev.siaga.adapter.postgres.SettingsClient;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.rules.failover.model.Member;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jboss.logging.Logger;

/**
 * Runs CHECKPOINT on the primary before a switchover, if the CityCluster names a login. Patroni doesn't do that when it
 * demotes a whole cluster, so PostgreSQL would write all dirty pages while nobody can commit.
 */
@Singleton
public class SwitchoverCheckpoint {
    private static final Logger LOG = Logger.getLogger(SwitchoverCheckpoint.class);

    /** After this time the switchover goes on without it. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The steps between the checkpoint and the shutdown need less than this. */
    private static final Duration RECENT = Duration.ofSeconds(45);

    private final PostgresLogins logins;
    private final SettingsClient postgres;

    /** Each completes with the time of its end. */
    private final PerEstate<AtomicReference<CompletableFuture<Long>>> checkpoints =
            new PerEstate<>(_ -> new AtomicReference<>());

    public SwitchoverCheckpoint(PostgresLogins logins, SettingsClient postgres) {
        this.logins = logins;
        this.postgres = postgres;
    }

    /** Starts one unless one has ended recently, and never blocks. Empty once the switchover may go on. */
    Optional<String> advance(EstateView estate) {
        Optional<String> secret = estate.local().postgresSecret();
        Optional<Member.Running> primary = estate.observation().running(Member.Role.PRIMARY);
        if (secret.isEmpty() || primary.isEmpty()) {
            return Optional.empty();
        }
        AtomicReference<CompletableFuture<Long>> last = checkpoints.of(estate);
        if (last.get() == null
                || last.get().isDone() && estate.clock().nanoTime() - last.get().join() > RECENT.toNanos()) {
            last.set(start(estate, secret.get(), primary.get()).thenApply(failure -> {
                failure.ifPresent(why -> LOG.warnf(
                        "estate=%s the switchover goes on without a CHECKPOINT, so writes may stop for longer: %s",
                        estate.key(), why));
                return estate.clock().nanoTime();
            }));
        }
        return last.get().isDone()
                ? Optional.empty()
                : Optional.of("the primary runs a CHECKPOINT first, so that its shutdown is short");
    }

    private CompletableFuture<Optional<String>> start(EstateView estate, String secret, Member.Running primary) {
        try {
            return postgres.checkpoint(
                    primary.address(), logins.port(estate, primary), logins.login(estate, secret), TIMEOUT);
        } catch (NamedSecrets.Unreadable e) {
            return CompletableFuture.completedFuture(Optional.of(e.getMessage()));
        }
    }
}
