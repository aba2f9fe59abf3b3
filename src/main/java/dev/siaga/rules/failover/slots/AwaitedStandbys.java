package dev.siaga.rules.failover.slots;

import dev.siaga.rules.failover.model.Lsn;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * For which standbys the consumers of one primary wait. PostgreSQL waits for all that it is told, so one that is away must
 * leave the list. The quorum names a standby only after PostgreSQL waits for it, and forgets it before PostgreSQL does.
 */
public final class AwaitedStandbys {
    private static final Duration AWAY_AFTER = Duration.ofSeconds(10);

    /** Consumers would stop until a standby that is further behind has caught up. */
    private static final long CLOSE_BYTES = 16L << 20;

    /**
     * @param awaited to be recorded at the quorum first
     * @param settings to be set only after that
     */
    public record Plan(Map<String, String> awaited, SlotSettings settings) {}

    /** By member: no consumer had read beyond this when PostgreSQL began to wait for it. */
    private final Map<String, Lsn> listedAt = new HashMap<>();

    private final Map<String, Instant> missedSince = new HashMap<>();

    /** @param members the names of the estate's standbys. Other streams, such as pg_receivewal, are never promoted */
    public Plan next(SlotReport primary, Set<String> members, Map<String, String> recorded, Instant now) {
        Set<String> listed = primary.settings().waitsFor();
        List<SlotReport.Standby> streams = primary.streams().stream()
                .filter(stream -> members.contains(stream.member()) || recorded.containsKey(stream.member()))
                .filter(stream ->
                        listed.contains(stream.slot()) || primary.position().aheadOf(stream.flushed()) <= CLOSE_BYTES)
                .toList();
        Map<String, String> awaited = new HashMap<>(recorded);
        awaited.entrySet()
                .removeIf(
                        one -> !listed.contains(one.getValue()) || isGone(one.getKey(), one.getValue(), primary, now));
        missedSince.keySet().retainAll(awaited.keySet());

        List<SlotReport.Standby> waitedFor = streams.stream()
                .filter(stream -> listed.contains(stream.slot()))
                .toList();
        listedAt.keySet()
                .retainAll(waitedFor.stream().map(SlotReport.Standby::member).toList());
        for (SlotReport.Standby stream : waitedFor) {
            Lsn since = listedAt.putIfAbsent(stream.member(), primary.position());
            if (since != null && stream.flushed().compareTo(since) >= 0) {
                awaited.put(stream.member(), stream.slot());
            }
        }
        Set<String> slots = Stream.concat(
                        awaited.values().stream(), streams.stream().map(SlotReport.Standby::slot))
                .collect(Collectors.toSet());
        return new Plan(awaited, new SlotSettings(SlotSettings.Mode.SERVE, slots));
    }

    /** A city's slot goes to its next leader, and then proves nothing of the last one. */
    private boolean isGone(String member, String slot, SlotReport primary, Instant now) {
        Optional<SlotReport.Standby> user = primary.streams().stream()
                .filter(stream -> stream.slot().equals(slot))
                .findFirst();
        if (user.isPresent()) {
            missedSince.remove(member);
            return !user.get().member().equals(member);
        }
        return Duration.between(missedSince.computeIfAbsent(member, _ -> now), now)
                        .compareTo(AWAY_AFTER)
                >= 0;
    }
}
