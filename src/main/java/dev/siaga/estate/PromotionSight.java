package dev.siaga.estate;

import dev.siaga.rules.failover.model.Member;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which members of one city, seen in recovery, were told to become primary: they open by themselves, and no lock and no configuration
 * keeps them from it. Patroni writes that into the member's Pod, a moment after it had the lock; with the lock of a standby cluster it forgets
 * it again, though the promotion goes on.
 */
public final class PromotionSight {
    /** When each had the lock last; {@code told}: its Pod has said that it is being promoted. */
    private record Sign(long nanos, boolean told) {}

    private final Map<String, Sign> signs = new ConcurrentHashMap<>();

    /**
     * The member as what it is.
     *
     * @param leads whether it says that it has the lock of a cluster that isn't a standby
     * @param told whether its Pod says that it is being promoted
     * @param loop Patroni writes that in the loop in which it had the lock: with an API server that answers slowly a loop may take as long as the lock lives
     */
    public Member.Running judged(Member.Running recovering, boolean leads, boolean told, long now, Duration loop) {
        if (leads || told) {
            signs.put(recovering.name(), new Sign(now, told));
            return recovering.as(Member.Role.PROMOTING);
        }
        Sign last = signs.get(recovering.name());
        boolean renamed = last != null && last.told() && recovering.role() == Member.Role.STANDBY_LEADER;
        boolean unwritten = last != null && !last.told() && now - last.nanos() < loop.toNanos();
        return renamed || unwritten ? recovering.as(Member.Role.PROMOTING) : recovering;
    }

    /** It was seen as something else: as primary, or without a running database. */
    public void ended(String member) {
        signs.remove(member);
    }
}
