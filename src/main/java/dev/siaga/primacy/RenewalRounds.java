package dev.siaga.primacy;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.Refusals;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.Permit;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Renews first the session that all estates with the same lease duration share, and then each estate. Renewals have
 * threads of their own, and never wait in the work queue: a late one would stop a healthy primary.
 */
@Singleton
final class RenewalRounds {
    private static final int THREADS = 32;

    private final Sessions sessions;
    private final PermitRenewer keeper;
    private final Refusals refusals;

    /** Two pools, so that no permit waits behind the heartbeats of standby cities. */
    private final Executor ofPrimaries;

    private final Executor ofStandbys;
    private final Set<EstateKey> underWay = ConcurrentHashMap.newKeySet();
    private final Map<Duration, Long> renewedAt = new HashMap<>();
    private final Set<EstateState> begun = Collections.newSetFromMap(new WeakHashMap<>());

    @Inject
    RenewalRounds(Sessions sessions, PermitRenewer keeper, Refusals refusals) {
        this(sessions, keeper, refusals, pool("siaga-permit-"), pool("siaga-heartbeat-"));
    }

    RenewalRounds(
            Sessions sessions, PermitRenewer keeper, Refusals refusals, Executor ofPrimaries, Executor ofStandbys) {
        this.ofPrimaries = ofPrimaries;
        this.ofStandbys = ofStandbys;
        this.sessions = sessions;
        this.keeper = keeper;
        this.refusals = refusals;
    }

    private static Executor pool(String name) {
        var pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name(name, 1).daemon().factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    void turn(Collection<EstateState> estates) {
        estates.stream()
                .collect(
                        Collectors.groupingBy(estate -> estate.estate().timing().lease()))
                .forEach(this::turn);
    }

    private void turn(Duration lease, List<EstateState> estates) {
        long every = estates.stream()
                .mapToLong(estate -> estate.estate().timing().renewEvery().toNanos())
                .min()
                .orElseThrow();
        long now = estates.getFirst().clock().nanoTime();
        if (now - renewedAt.getOrDefault(lease, now - every) >= every) {
            renewedAt.put(lease, now);
            renew(lease, estates);
        } else if (estates.stream().anyMatch(this::isNew)) {
            renew(lease, estates.stream().filter(this::isNew).toList());
        }
    }

    /** An operator that has just started may find a permit that ends soon. So a new estate doesn't wait for the next round. */
    private boolean isNew(EstateState estate) {
        return !begun.contains(estate)
                && estate.reading().holder().isPresent()
                && estate.members().polledWithin(estate.estate().timing().permit());
    }

    private void renew(Duration lease, List<EstateState> estates) {
        estates.stream().filter(this::isNew).forEach(begun::add);
        session(estates)
                .ifPresentOrElse(
                        session -> byEndOfPermit(estates).stream()
                                // The first poll reads the permit, and nothing is renewed before it.
                                .filter(estate -> estate.permitSight().known())
                                .forEach(estate -> renew(estate, session)),
                        () -> sessions.refusal(lease)
                                .ifPresent(why -> estates.forEach(estate -> keeper.unproven(estate, why))));
    }

    /** In a fixed order, a busy operator would leave out the same estates until their permits end. */
    static List<EstateState> byEndOfPermit(List<EstateState> estates) {
        // Each is asked once: a sort fails if its keys change under it.
        return estates.stream()
                .map(estate -> Map.entry(estate, end(estate)))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Instant end(EstateState estate) {
        return estate.permit() instanceof Permit.Primary held
                        && !held.endedAt(estate.clock().now())
                ? held.until()
                : Instant.MAX;
    }

    private Optional<Sessions.Proof> session(List<EstateState> estates) {
        String session = "the session at the quorum";
        try {
            Optional<Sessions.Proof> proof =
                    PermitRequest.session(sessions, estates.getFirst().estate().timing(), estates);
            estates.forEach(estate -> refusals.taken(estate.key().whose(), session));
            return proof;
        } catch (RuntimeException e) {
            estates.forEach(estate -> refusals.refused(estate.key().whose(), session, e));
            return Optional.empty();
        }
    }

    private void renew(EstateState estate, Sessions.Proof session) {
        if (underWay.add(estate.key())) {
            (estate.reading().heldBy(estate.self()).isPresent() ? ofPrimaries : ofStandbys).execute(() -> {
                try {
                    refusals.guard(
                            estate.key().whose(), "the renewal of the permit", () -> keeper.renew(estate, session));
                } finally {
                    underWay.remove(estate.key());
                }
            });
        }
    }
}
