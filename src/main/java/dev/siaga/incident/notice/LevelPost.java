package dev.siaga.incident.notice;

import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue.Priority;
import dev.siaga.rules.incident.Courier.Receipt;
import dev.siaga.rules.incident.LevelChange;
import dev.siaga.rules.incident.Notice;
import dev.siaga.rules.words.SiagaLevel;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Takes changes of an estate's readiness to whoever {@code siaga-notifications} says, again until each sink took or refused it; a later change
 * replaces one that wasn't taken. Never holds up who tells.
 */
@Singleton
public class LevelPost {
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration AFFIRM_EVERY = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final Deliveries postman;
    private final Scheduler scheduler;
    private final Map<String, LevelLines> estates = new ConcurrentHashMap<>();
    private final Map<String, Long> turns = new ConcurrentHashMap<>();

    LevelPost(KubernetesClient client, Deliveries postman, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.client = client;
        this.postman = postman;
    }

    public void tell(LevelChange change) {
        estates.computeIfAbsent(estate(change), _ -> lines(change)).tell(change);
    }

    /** Says it again to receivers that take silence for an end. May be called as often as one likes. */
    public void affirm(LevelChange change, Instant now) {
        long turn = now.toEpochMilli() / AFFIRM_EVERY.toMillis();
        Long last = turns.put(estate(change), turn);
        if (change.level() == SiagaLevel.NORMAL || last != null && last == turn) {
            return;
        }
        scheduler.submit(Priority.BACKGROUND, this, estate(change), () -> {
            if (Notifications.of(client, change.namespace()) instanceof Notifications.Usable who) {
                change.recipients(who.routes()).stream()
                        .filter(sink -> who.forgetful().contains(sink) && change.concerns(sink, who.routes()))
                        .forEach(sink -> postman.once(
                                "%s/affirm/%s".formatted(estate(change), sink),
                                turn,
                                who.sinks().get(sink),
                                courier -> courier.affirm(Notice.of(change, true))));
            }
        });
    }

    private LevelLines lines(LevelChange first) {
        return new LevelLines(
                estate(first),
                () -> Notifications.of(client, first.namespace()),
                this::send,
                scheduler.threads(),
                PAUSE);
    }

    private Receipt send(LevelChange change, String sink, Notifications.Usable who) {
        String key = key(change, sink);
        return postman.attempt(
                change.namespace() + "/" + key,
                who.sinks().get(sink),
                courier -> courier.deliver(Notice.of(change, change.concerns(sink, who.routes())), key));
    }

    /** One change, from one city: three cities that lost the quorum tell three things. */
    private static String key(LevelChange change, String sink) {
        return "level/%s/%s/%d/%s"
                .formatted(estate(change), change.seenIn(), change.at().toEpochMilli(), sink);
    }

    private static String estate(LevelChange change) {
        return change.namespace() + "/" + change.policy();
    }
}
