package dev.siaga.patroni;

import dev.siaga.adapter.patroni.MemberStatus;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.adapter.postgres.SettingsClient;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Member;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Keeps logical consumers from holding up the shutdown in a switchover. Patroni has no request that ends a walsender, so
 * that needs Siaga's login. The switchover waits while there is a consumer that this login can't end.
 */
@Singleton
public class LogicalConsumers {
    private static final Logger LOG = Logger.getLogger(LogicalConsumers.class);
    private static final Duration EVERY = Duration.ofSeconds(2);

    private final PatroniAnnotations notes;
    private final PostgresLogins logins;
    private final SettingsClient postgres;
    private final EstateTimer timer = new EstateTimer();

    /** When the switchover began for which they were last ended. */
    private final PerEstate<AtomicReference<Instant>> endedFor = new PerEstate<>(_ -> new AtomicReference<>());

    public LogicalConsumers(PatroniAnnotations notes, PostgresLogins logins, SettingsClient postgres) {
        this.notes = notes;
        this.logins = logins;
        this.postgres = postgres;
    }

    /** The application names of those that a switchover has to wait for. This asks nobody. */
    static Set<String> lasting(EstateState estate, List<Pod> pods, MemberStatus primary) {
        List<String> leaders = estate.reading().beacons().values().stream()
                .filter(heartbeat -> !heartbeat.city().equals(estate.self()))
                .flatMap(heartbeat -> heartbeat.leader().stream())
                .toList();
        Set<String> members = Stream.concat(
                        leaders.stream(),
                        pods.stream().map(pod -> pod.getMetadata().getName()))
                .collect(Collectors.toSet());
        return estate.replication()
                .consumers()
                .among(
                        primary.replication(),
                        members,
                        leaders.size() == estate.estate().cities().size() - 1);
    }

    boolean due(EstateState estate) {
        return estate.replication().consumers().suspects()
                && !estate.stopped()
                && estate.observation().running(Member.Role.PRIMARY).isPresent()
                && timer.isDue(estate);
    }

    void poll(EstateState estate) {
        timer.dueIn(estate, EVERY);
        estate.replication().consumers().found(possible(estate) ? beyondTheLogin(estate) : _ -> false);
    }

    private boolean possible(EstateState estate) {
        return notes.configuration(estate.local())
                .filter(PatroniConfig::decodesLogically)
                .isPresent();
    }

    private Predicate<String> beyondTheLogin(EstateState estate) {
        try {
            return ask(estate, postgres::lastingConsumers)
                    .<Predicate<String>>map(names -> names::contains)
                    .orElse(_ -> true);
        } catch (NamedSecrets.Unreadable _) {
            return _ -> true;
        }
    }

    /** Called just before a primary is demoted. In a switchover it ends them once, and from then on until the shutdown. */
    void end(EstateState estate) {
        Optional<Instant> began = estate.reading()
                .heldBy(estate.self())
                .flatMap(EpochRecord::handover)
                .filter(EpochRecord.Handover::open)
                .map(EpochRecord.Handover::at);
        if (began.isEmpty()
                || estate.local().postgresSecret().isEmpty()
                || began.get().equals(endedFor.of(estate).getAndSet(began.get()))
                || !possible(estate)) {
            return;
        }
        Duration atMost = estate.estate().engine().demotionTimeout();
        try {
            ask(estate, (host, port, login) -> postgres.endConsumers(host, port, login, atMost))
                    .ifPresent(why -> warn(estate, why));
        } catch (NamedSecrets.Unreadable e) {
            warn(estate, e.getMessage());
        }
    }

    private static void warn(EstateState estate, String why) {
        LOG.warnf(
                "estate=%s logical consumers aren't ended, so they may hold up the switchover: %s", estate.key(), why);
    }

    private interface Question<T> {
        Optional<T> to(String host, int port, SettingsClient.Login login);
    }

    /** Empty without a login or a primary. */
    private <T> Optional<T> ask(EstateState estate, Question<T> question) {
        return estate.local()
                .postgresSecret()
                .flatMap(secret -> estate.observation()
                        .running(Member.Role.PRIMARY)
                        .flatMap(primary -> question.to(
                                primary.address(), logins.port(estate, primary), logins.login(estate, secret))));
    }
}
