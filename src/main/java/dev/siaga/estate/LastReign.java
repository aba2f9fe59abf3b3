package dev.siaga.estate;

import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Whether, and by which member, this city's database became primary when it last held primacy, as far as this replica saw. */
public final class LastReign {
    private record Reign(long epoch, LastPrimary primary) {}

    private record Began(long epoch, long nanos) {}

    private volatile Reign served = new Reign(0, new LastPrimary("", 0));
    private volatile Optional<Began> began = Optional.empty();
    private volatile long balked;

    /** The epoch whose primary was last seen unable to commit, and not running since. */
    private volatile long stalled;

    private volatile Optional<String> reached = Optional.empty();
    private final PromotionSight promotions = new PromotionSight();
    private final LateAnswers answers = new LateAnswers();
    private final OutageSight outages = new OutageSight();

    public OutageSight outages() {
        return outages;
    }

    public PromotionSight promotions() {
        return promotions;
    }

    public LateAnswers answers() {
        return answers;
    }

    /** For how long each look under this epoch's permit has shown a primary. Zero unless the last one did. */
    public Duration servedFor(long epoch, long nanos) {
        return began.filter(first -> first.epoch() == epoch)
                .map(first -> Duration.ofNanos(nanos - first.nanos()))
                .orElse(Duration.ZERO);
    }

    void seen(Observation observation, Permit permit, long nanos) {
        outages.seen(observation, permit.epoch());
        Optional<Member.Running> running = observation.running(Member.Role.PRIMARY);
        began = began.filter(first -> first.epoch() == permit.epoch())
                .or(() -> Optional.of(new Began(permit.epoch(), nanos)))
                .filter(_ -> permit instanceof Permit.Primary && running.isPresent());
        if (running.isPresent() || observation.members().stream().anyMatch(Member::stalled)) {
            stalled = running.isPresent() ? 0 : permit.epoch();
        }
        if (permit instanceof Permit.Primary) {
            running.map(m -> new LastPrimary(m.name(), m.timeline(), observation.standsBy()))
                    .or(() -> primary(permit)
                            .filter(last -> observation.down(last.member()))
                            .map(last -> last.down(observation.standsBy())))
                    .ifPresent(last -> served = new Reign(permit.epoch(), last));
        }
    }

    /**
     * A permit has ended, and whoever was primary under it isn't among those that were seen, or nobody knows who that was: its Pod may have been
     * deleted by force while it runs, and its Patroni have renewed to the last. That the others are read-only proves nothing then; time does.
     */
    Observation lackingPrimary(Observation looked, Permit permit, Instant now) {
        boolean seen = !(permit instanceof Permit.Primary p)
                || !p.endedAt(now)
                || primary(permit)
                        .map(LastPrimary::member)
                        .filter(name -> looked.members().stream()
                                .map(Member::name)
                                .anyMatch(Set.of(name, Member.deleted(name))::contains))
                        .isPresent();
        return !seen && looked instanceof Observation.Observed o
                ? o.with(new Member.Unseen("whoever was primary"))
                : looked;
    }

    /** Whether the database of this primary answered when it was asked itself: only in a planned move is it. */
    public void asked(String primary, boolean answered) {
        reached = answered ? Optional.of(primary) : Optional.empty();
    }

    public boolean reached(String member) {
        return reached.filter(member::equals).isPresent();
    }

    /** Primacy is given up since no member became, or stayed, primary. After a stall, the other members' disks are suspect too. */
    public void gaveUp(long epoch) {
        balked = epoch > served.epoch() || epoch == stalled ? epoch : balked;
    }

    /** The member that was last seen as primary under the epoch of this permit. */
    Optional<LastPrimary> primary(Permit permit) {
        Reign last = served;
        return last.epoch() > 0 && last.epoch() == permit.epoch() ? Optional.of(last.primary()) : Optional.empty();
    }

    /**
     * Whether this city won, and could not be primary: for its database, or for its API server. Never in a pause: no
     * other city takes over then, so this one must not yield to them.
     */
    boolean balked(EstateState estate, Instant now) {
        if (estate.estate().paused()) {
            return false;
        }
        Permit permit = estate.permit();
        return permit instanceof Permit.Primary p && p.epoch() == balked
                || estate.reading()
                        .lastOf(estate.self())
                        // A drain or a switchover inside the city has ended that epoch, and not its API server.
                        .filter(_ -> estate.ledBefore()
                                .filter(estate.observation()::replaced)
                                .isEmpty())
                        .filter(won ->
                                answers.cost(won, permit, now, estate.estate().timing()))
                        .isPresent();
    }
}
