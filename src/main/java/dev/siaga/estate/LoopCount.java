package dev.siaga.estate;

import java.util.Optional;

/** Counts Patroni's loops since something was configured: whoever leads renews the lock in each. */
final class LoopCount {
    private record Seen(String leader, Object lock, int loops) {}

    private Optional<Seen> last = Optional.empty();

    void begin() {
        last = Optional.empty();
    }

    /** Takes the lock as it is read now. */
    ReplicationTracker.Loops read(String leader, Object lock) {
        Optional<Seen> before = last.filter(seen -> seen.leader().equals(leader));
        boolean another = before.filter(seen -> seen.lock().equals(lock)).isEmpty();
        int loops = before.map(seen -> seen.loops() + (another ? 1 : 0)).orElse(0);
        last = Optional.of(new Seen(leader, lock, loops));
        return new ReplicationTracker.Loops(loops, another);
    }
}
