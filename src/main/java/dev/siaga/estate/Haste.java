package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.FailoverDecision;
import java.time.Duration;
import java.util.Optional;

/** Whether something is under way in a city, as its operator decides, and how often it is looked at then. */
final class Haste {
    /** Who decides does so several times in this time; a replica that leads no more doesn't. */
    private static final Duration DECIDED_WITHIN = Duration.ofSeconds(5);
    /** What goes on for longer without another decision waits for people, or for a city to come back. */
    private static final Duration PRESSING_FOR = Duration.ofMinutes(1);

    private static final String UNKNOWN = "all members are to be asked";

    private final OperatorClock clock;
    private volatile Optional<String> underWay = Optional.empty();
    private volatile long decidedAt;
    private volatile long since;
    private volatile boolean elsewhere;

    Haste(OperatorClock clock, Duration longAgo) {
        this.clock = clock;
        this.decidedAt = clock.nanoTime() - longAgo.toNanos();
    }

    void decided(FailoverDecision decision, boolean successor) {
        if (decision.settled() && !successor) {
            underWay = Optional.empty();
        } else {
            begins(decision.action() + "/" + decision.reason(), decision.looksElsewhere());
        }
    }

    void begins() {
        begins(UNKNOWN, false);
    }

    /** @param others whether only other cities can take the next step */
    private void begins(String what, boolean others) {
        since = hurried() && underWay.filter(what::equals).isPresent() ? since : clock.nanoTime();
        decidedAt = clock.nanoTime();
        underWay = Optional.of(what);
        elsewhere = others;
    }

    boolean hurried() {
        return underWay.isPresent() && clock.nanoTime() - decidedAt < DECIDED_WITHIN.toNanos();
    }

    /** Whether the next step may come any moment, and one of the city's members may bring it. */
    boolean presses() {
        return !elsewhere && hurried() && clock.nanoTime() - since < PRESSING_FOR.toNanos();
    }

    /** Since then there was no decision that calls for haste. */
    long lastDecided() {
        return decidedAt;
    }
}
