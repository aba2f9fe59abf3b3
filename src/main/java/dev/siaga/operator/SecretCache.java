package dev.siaga.operator;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** What was read from Secrets. Each is read again after a minute. While the API server is away, the last value stays in use. */
public final class SecretCache<K, V> {
    private static final Duration FRESH = Duration.ofMinutes(1);

    private record Known<V>(V value, long readAt) {}

    private final LongSupplier nanoTime;
    private final Cache<K, Known<V>> known;

    public SecretCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.known = Caffeine.newBuilder()
                .ticker(nanoTime::getAsLong)
                .expireAfterAccess(Duration.ofDays(1))
                .build();
    }

    /** @param read throws {@link NamedSecrets.Unreadable} */
    public V get(K key, Supplier<V> read) {
        Known<V> last = known.getIfPresent(key);
        if (last != null && nanoTime.getAsLong() - last.readAt() < FRESH.toNanos()) {
            return last.value();
        }
        V value;
        try {
            value = read.get();
        } catch (NamedSecrets.Unreadable e) {
            if (last == null || e.gone()) {
                throw e;
            }
            value = last.value();
        }
        known.put(key, new Known<>(value, nanoTime.getAsLong()));
        return value;
    }
}
