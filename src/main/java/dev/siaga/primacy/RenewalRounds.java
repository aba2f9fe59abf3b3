package dev.siaga.primacy;

import dev.siaga.estate.CitySight;
import dev.siaga.estate.Crowd;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.FirstLook;
import dev.siaga.operator.Backlog;
import dev.siaga.operator.Chores;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.RightOfWay;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.Permit;
import dev.siaga.rules.failover.Timing;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** When what is renewed: first the session that all estates with leases of one length share, then each of them. */
final class RenewalRounds {
    private static final Duration LATE = Duration.ofSeconds(1);

    private final Sessions sessions;
    private final PrimacyKeeper keeper;
    private final Refusals refusals;
    private final Backlog backlog;
    /** All at once, so that they share their requests to the quorum. */
    private final Chores<EstateKey> renewing = new Chores<>();

    private final Map<Duration, Long> renewedAt = new HashMap<>();
    /** Those that were renewed, and are still about. */
    private final Set<EstateRuntime> begun = Collections.newSetFromMap(new WeakHashMap<>());

    RenewalRounds(Sessions sessions, PrimacyKeeper keeper, Refusals refusals, Backlog backlog) {
        this.sessions = sessions;
        this.keeper = keeper;
        this.refusals = refusals;
        this.backlog = backlog;
    }

    void turn(Collection<EstateRuntime> estates) {
        Map<Duration, List<EstateRuntime>> byLease = estates.stream()
                .collect(Collectors.groupingBy(e -> e.estate().timing().lease()));
        Crowd crowd = new Crowd(estates.size());
        byLease.forEach((lease, members) -> {
            Duration every = members.stream()
                    .map(e -> e.estate().timing().renewEvery())
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
            Timing timing = members.getFirst().estate().timing();
            OperatorClock clock = members.getFirst().clock();
            long now = clock.nanoTime();
            if (now - renewedAt.getOrDefault(lease, now - every.toNanos()) >= every.toNanos()) {
                renewedAt.put(lease, now);
                // The session is renewed also when no estate is due: the next permit is counted from it.
                boolean behind = OverduePermits.many(estates);
                Predicate<EstateRuntime> due = estate -> permitted(estate) || tells(estate, crowd, behind);
                renew(
                        crowd,
                        lease,
                        members,
                        due,
                        () -> session(timing, members)
                                .map(proof -> crowd.many() ? fresh(proof, clock.nanoTime(), timing, members) : proof));
            } else if (members.stream().anyMatch(this::isNew)) {
                List<EstateRuntime> arrived =
                        members.stream().filter(this::isNew).toList();
                renew(crowd, lease, arrived, _ -> true, () -> session(timing, arrived));
            }
        });
    }

    /**
     * Whether many estates wait for answers to be read, or for a session that is late or not yet there. That needs only
     * two short requests. So this shows a busy operator before any permit does, and also where there are none yet.
     */
    boolean lag(Collection<EstateRuntime> estates) {
        // Taken also among few, or it would count when they have become many.
        boolean readLate = backlog.take();
        return new Crowd(estates.size()).many() && (readLate || estates.stream().anyMatch(this::lags));
    }

    private boolean lags(EstateRuntime estate) {
        Timing timing = estate.estate().timing();
        long inTime = timing.renewEvery().plus(LATE).toNanos();
        return sessions.current(timing.lease())
                .filter(proof -> estate.clock().nanoTime() - proof.sentNanos() < inTime)
                .isEmpty();
    }

    /**
     * Whether one without a permit tells of itself in this round. That costs nearly as much as a permit. Before the
     * first look there is nothing to tell.
     *
     * @param behind whether many permits are overdue
     */
    static boolean tells(EstateRuntime estate, Crowd crowd, boolean behind) {
        Duration lease = estate.estate().timing().lease();
        CitySight looks = estate.looks();
        return looks.renewalDue(lease)
                && !(behind && looks.renewalBegunWithin(lease.dividedBy(2)))
                && !(crowd.many() && !looks.lookedOnce() && FirstLook.isAwaited(estate));
    }

    private static boolean permitted(EstateRuntime estate) {
        return estate.permit() instanceof Permit.Primary;
    }

    /**
     * Before an estate has been looked at, here and at the quorum, nothing of it can be renewed, and of the permit that an operator finds when it
     * is started anew little may be left: so the first looks aren't followed by the wait for the next turn.
     */
    private boolean isNew(EstateRuntime estate) {
        return !begun.contains(estate)
                && estate.reading().holder().isPresent()
                && estate.looks().lookedWithin(estate.estate().timing().permit());
    }

    /**
     * Who is due is asked once the quorum has answered, which may take seconds. A first permit that was written
     * meanwhile is counted from the answer before, and needs this round.
     */
    private void renew(
            Crowd crowd,
            Duration lease,
            List<EstateRuntime> members,
            Predicate<EstateRuntime> isDue,
            Supplier<Optional<Sessions.Proof>> proof) {
        members.stream().filter(isDue).filter(this::isNew).forEach(begun::add);
        // Once the session has ended there is nothing left to save, and much to tell.
        Executor ahead =
                crowd.many() && sessions.current(lease).isPresent() ? RightOfWay.OF_RENEWALS::take : Runnable::run;
        ahead.execute(() -> {
            Optional<Sessions.Proof> proven = proof.get();
            List<EstateRuntime> due = members.stream().filter(isDue).toList();
            proven.ifPresentOrElse(
                    session -> RenewalOrder.of(due).stream()
                            // The first look reads the permit, and nothing is renewed before it.
                            .filter(estate -> estate.permitSight().known())
                            .forEach(estate -> renew(estate, session, ahead)),
                    () -> sessions.refusal(lease)
                            .ifPresent(why -> due.forEach(estate -> keeper.unproven(estate, why))));
        });
    }

    /**
     * Permits are counted from when the session's renewal was sent. After an election at the quorum that is seconds ago,
     * and a round of many takes seconds more: asking once more is cheaper than a second round.
     */
    private Sessions.Proof fresh(Sessions.Proof proof, long now, Timing timing, List<EstateRuntime> members) {
        if (now - proof.sentNanos() < timing.renewEvery().dividedBy(2).toNanos()) {
            return proof;
        }
        renewedAt.put(timing.lease(), now);
        return session(timing, members).orElse(proof);
    }

    /** All that have leases of one length share it; estates with another go on whatever becomes of it. */
    private Optional<Sessions.Proof> session(Timing timing, List<EstateRuntime> members) {
        String session = "the session at the quorum";
        try {
            Optional<Sessions.Proof> proof = PermitRequest.session(sessions, timing, members);
            members.forEach(estate -> refusals.taken(estate.key().whose(), session));
            return proof;
        } catch (RuntimeException e) {
            members.forEach(estate -> refusals.refused(estate.key().whose(), session, e));
            return Optional.empty();
        }
    }

    private void renew(EstateRuntime estate, Sessions.Proof session, Executor ahead) {
        Runnable renewal = () -> ahead.execute(() -> keeper.renew(estate, session));
        renewing.begin(estate.key(), () -> refusals.guard(estate.key().whose(), "the renewal of primacy", renewal));
    }
}
