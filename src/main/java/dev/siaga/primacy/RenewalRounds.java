package dev.siaga.primacy;

import dev.siaga.estate.Crowd;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.operator.Chores;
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
import java.util.stream.Collectors;

/** When what is renewed: first the session that all estates with leases of one length share, then each of them. */
final class RenewalRounds {
    /** Who holds none only tells others of itself. */
    private static final Comparator<EstateRuntime> PERMITS_FIRST = Comparator.comparing(estate -> !permitted(estate));

    private final Sessions sessions;
    private final PrimacyKeeper keeper;
    private final Refusals refusals;
    /** All at once, so that they share their requests to the quorum. */
    private final Chores<EstateKey> renewing = new Chores<>();

    private final Map<Duration, Long> renewedAt = new HashMap<>();
    /** Those that were renewed, and are still about. */
    private final Set<EstateRuntime> begun = Collections.newSetFromMap(new WeakHashMap<>());

    RenewalRounds(Sessions sessions, PrimacyKeeper keeper, Refusals refusals) {
        this.sessions = sessions;
        this.keeper = keeper;
        this.refusals = refusals;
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
            long now = members.getFirst().clock().nanoTime();
            if (now - renewedAt.getOrDefault(lease, now - every.toNanos()) >= every.toNanos()) {
                renewedAt.put(lease, now);
                // The session is renewed also when no estate is due: the next permit is counted from it.
                renew(
                        crowd,
                        timing,
                        members.stream()
                                .filter(estate ->
                                        permitted(estate) || estate.looks().renewalDue(lease))
                                .sorted(PERMITS_FIRST)
                                .toList());
            } else if (members.stream().anyMatch(this::isNew)) {
                renew(crowd, timing, members.stream().filter(this::isNew).toList());
            }
        });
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

    private void renew(Crowd crowd, Timing timing, List<EstateRuntime> members) {
        members.stream().filter(this::isNew).forEach(begun::add);
        Duration lease = timing.lease();
        // Once the session has ended there is nothing left to save, and much to tell.
        Executor ahead =
                crowd.many() && sessions.current(lease).isPresent() ? RightOfWay.OF_RENEWALS::take : Runnable::run;
        ahead.execute(() -> session(lease, timing, members)
                .ifPresentOrElse(
                        session -> members.forEach(estate -> renew(estate, session, ahead)),
                        () -> sessions.refusal(lease)
                                .ifPresent(why -> members.forEach(estate -> keeper.unproven(estate, why)))));
    }

    /** All that have leases of one length share it; estates with another go on whatever becomes of it. */
    private Optional<Sessions.Proof> session(Duration lease, Timing timing, List<EstateRuntime> members) {
        String session = "the session at the quorum";
        try {
            Optional<Sessions.Proof> proof = sessions.renew(lease, timing.margin());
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
