package dev.siaga.incident.notice;

import dev.siaga.operator.RetriedCall;
import dev.siaga.rules.incident.Courier.Receipt;
import dev.siaga.rules.incident.LevelChange;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** The levels of one estate on their way. Each sink has a line of its own: it hears them in order, and holds up no other sink. */
final class LevelLines {
    private static final Logger LOG = Logger.getLogger(LevelLines.class);

    /** One try, which ends with the sink's answer. */
    interface Sender {
        Receipt send(LevelChange change, String sink, Notifications.Usable who);
    }

    private final String estate;
    private final Supplier<Notifications> settings;
    private final Sender sender;
    private final Executor threads;
    private final Duration pause;
    private final RetriedCall<LevelChange> routing;
    /** Only the routing uses it, one call at a time. */
    private final Map<String, RetriedCall<LevelChange>> lines = new HashMap<>();

    LevelLines(String estate, Supplier<Notifications> settings, Sender sender, Executor threads, Duration pause) {
        this.estate = estate;
        this.settings = settings;
        this.sender = sender;
        this.threads = threads;
        this.pause = pause;
        this.routing = new RetriedCall<>("estate=%s level".formatted(estate), threads, pause);
    }

    /** Returns at once. */
    void tell(LevelChange change) {
        routing.say(change, () -> read().ifPresent(who -> route(change, who)));
    }

    private Optional<Notifications.Usable> read() {
        return switch (settings.get()) {
            case Notifications.Absent _ -> Optional.empty();
            case Notifications.Unusable(String why) -> throw new IllegalStateException(why);
            case Notifications.Usable who -> Optional.of(who);
        };
    }

    private void route(LevelChange change, Notifications.Usable who) {
        for (String sink : who.sinks().keySet()) {
            // This change may have replaced the one that ended a level: a sink must not go on believing in that level.
            Optional<LevelChange> last = Optional.ofNullable(lines.get(sink)).flatMap(RetriedCall::latest);
            Predicate<Notifications.Usable> due = now -> now.sinks().containsKey(sink)
                    && (change.recipients(now.routes()).contains(sink)
                            || last.filter(told -> told.concerns(sink, now.routes()))
                                    .isPresent());
            if (due.test(who)) {
                AtomicBoolean first = new AtomicBoolean(true);
                // Later tries read the settings again: the sink may be mended, or out of the routes.
                lines.computeIfAbsent(sink, this::line)
                        .say(
                                change,
                                () -> (first.getAndSet(false) ? Optional.of(who) : read().filter(due))
                                        .ifPresent(now -> deliver(change, sink, now)));
            }
        }
    }

    private RetriedCall<LevelChange> line(String sink) {
        return new RetriedCall<>("estate=%s sink=%s level".formatted(estate, sink), threads, pause);
    }

    private void deliver(LevelChange change, String sink, Notifications.Usable who) {
        Receipt receipt = sender.send(change, sink, who);
        if (receipt instanceof Receipt.Later) {
            throw new IllegalStateException("not taken: " + receipt);
        }
        LOG.infof(
                "estate=%s level=%s sink=%s receipt=%s", estate, change.level().word(), sink, receipt);
    }
}
