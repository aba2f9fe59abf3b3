package dev.siaga.quorum;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.QuorumReading;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.words.Shorter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Reads what a majority of the quorum knows, each estate at one revision, by its parts: what one city writes too much of is left out, and the
 * rest is heard. Estates that don't fit into one transaction are read all at once by ranges of keys, while the answer is as short as what
 * Siaga writes.
 */
@Singleton
public class QuorumReader {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration GLIMPSE = Duration.ofSeconds(1);
    private static final int SILENT_LOOKS = 2;
    private static final Duration LONGEST_APART = Duration.ofMinutes(10);
    private static final Duration SHORTEST_APART = Duration.ofSeconds(2);

    private final EstateRegistry estates;
    private final Etcd etcd;
    private final OperatorClock clock;
    private final Function<EstateKey, QuorumParser> parserOf;
    private final Map<EstateKey, QuorumParser> parsers = new ConcurrentHashMap<>();
    private final PartsReader parts;
    private final AllDocuments documents;
    /** Of the estates whose documents haven't changed since. */
    private final Map<EstateKey, QuorumReading> readings = new HashMap<>();

    /** Fair: while the quorum is silent the loop reads without a pause, and nobody else would come in. */
    private final Lock readingAll = new ReentrantLock(true);

    private final AtomicLong readsBegun = new AtomicLong();
    /** Whether one request has read all estates last time. */
    private volatile boolean heardTogether;

    private int silentLooks;
    private long silentSince;
    private Duration apart = SHORTEST_APART;
    private long apartSince;

    @Inject
    QuorumReader(EstateRegistry estates, Etcd etcd, OperatorClock clock, MeterRegistry registry) {
        this(estates, etcd, clock, QuorumParser::new);
        PartsMetrics.follow(parts, registry);
    }

    public QuorumReader(
            EstateRegistry estates, Etcd etcd, OperatorClock clock, Function<EstateKey, QuorumParser> parserOf) {
        this.estates = estates;
        this.etcd = etcd;
        this.clock = clock;
        this.parserOf = parserOf;
        this.parts = new PartsReader(etcd, clock);
        this.documents = new AllDocuments(etcd, clock);
        this.apartSince = clock.nanoTime() - SHORTEST_APART.toNanos();
    }

    public void readAll() {
        readAllUnless(() -> false);
    }

    private void readAllUnless(BooleanSupplier done) {
        readingAll.lock();
        try {
            if (!done.getAsBoolean()) {
                readsBegun.incrementAndGet();
                read();
            }
        } finally {
            readingAll.unlock();
        }
    }

    private void read() {
        List<EstateState> all = List.copyOf(estates.all());
        if (all.isEmpty()) {
            return;
        }
        List<List<EstateState>> batches = parts.batches(all);
        boolean byParts = batches.size() == 1 || parts.refused() > 0 || clock.nanoTime() - apartSince < apart.toNanos();
        boolean heard = byParts ? readApart(batches) : readTogether(all);
        heardTogether = heard && !byParts;
        if (heard) {
            silentLooks = 0;
        } else if (silentLooks++ == 0) {
            silentSince = clock.nanoTime();
        }
        parts.lookAgain();
        parts.forget(key -> estates.find(key).isEmpty());
        parsers.keySet().removeIf(key -> estates.find(key).isEmpty());
        readings.keySet().retainAll(parsers.keySet());
    }

    private boolean readApart(List<List<EstateState>> batches) {
        Optional<String> silence = Optional.empty();
        for (List<EstateState> batch : batches) {
            if (silence.isEmpty()) {
                silence = heard(batch);
                if (silence.isPresent() && answersOthers(batch)) {
                    parts.findTooLong(batch);
                    silence = heard(batch);
                }
            }
            silence.ifPresent(why -> batch.forEach(estate -> estate.quorumSilent(why)));
        }
        return silence.isEmpty();
    }

    /** A quorum that takes writes and tells nothing time after time isn't silent: its answer is too long to be read, or to come in time. */
    private boolean answersOthers(List<EstateState> batch) {
        return silentLooks >= SILENT_LOOKS && tookWriteInSilence(batch);
    }

    private boolean tookWriteInSilence(List<EstateState> some) {
        return some.stream().anyMatch(estate -> estate.quorum().tookWriteSince(silentSince));
    }

    /** Why they weren't. */
    private Optional<String> heard(List<EstateState> batch) {
        long asked = clock.nanoTime();
        batch.forEach(estate -> estate.quorum().asked(asked));
        return switch (parts.read(batch)) {
            case QuorumAnswer.Answered<Map<EstateKey, List<KeyValue>>>(var pairs, Revision revision) -> {
                batch.forEach(
                        estate -> estate.quorumSaid(asked, revision, reading(estate.key(), pairs.get(estate.key()))));
                yield Optional.empty();
            }
            case QuorumAnswer.Unavailable<Map<EstateKey, List<KeyValue>>> u -> Optional.of(u.reason());
        };
    }

    private boolean readTogether(List<EstateState> all) {
        long asked = clock.nanoTime();
        all.forEach(estate -> estate.quorum().asked(asked));
        switch (documents.read(all.stream().map(EstateState::key).toList())) {
            case QuorumAnswer.Answered<Set<String>>(Set<String> changed, Revision revision) -> {
                readings.keySet().removeIf(estate -> changed.contains(estate.prefix()));
                all.forEach(estate -> estate.quorumSaid(
                        asked,
                        revision,
                        readings.computeIfAbsent(
                                estate.key(), key -> reading(key, parts.judged(key, documents.of(key))))));
                apart = SHORTEST_APART;
                return true;
            }
            case QuorumAnswer.Unavailable<Set<String>> u -> {
                all.forEach(estate -> estate.quorumSilent(u.reason()));
                // Reading by parts costs many times as much. After a silence, permits need that time.
                if (silentLooks > 0 && tookWriteInSilence(all)) {
                    apartSince = clock.nanoTime();
                    apart = Shorter.of(apart.multipliedBy(2), LONGEST_APART);
                }
                return false;
            }
        }
    }

    private QuorumReading reading(EstateKey estate, List<KeyValue> pairs) {
        return parsers.computeIfAbsent(estate, parserOf).read(pairs);
    }

    /** The estate's part of a key, as {@link EstateKey#prefix()} makes it; the whole key when it is nobody's. */
    static String prefix(String key) {
        int namespace = key.indexOf('/', EstateKey.ROOT.length());
        int policy = namespace < 0 ? -1 : key.indexOf('/', namespace + 1);
        return policy < 0 ? key : key.substring(0, policy + 1);
    }

    /**
     * A city that is lost may take the quorum's leader with it. Its last renewal is then read only after the election,
     * and the wait for its fence would begin seconds late. So this runs beside the reads.
     */
    public void glimpse() {
        List<EstateState> waiting = estates.all().stream()
                .filter(estate -> estate.quorum().wantsGlimpse())
                .toList();
        if (!waiting.isEmpty()) {
            etcd.reached(GLIMPSE)
                    .ifPresent(
                            reached -> waiting.forEach(estate -> estate.quorum().glimpsed(reached)));
        }
    }

    /** Reads one estate now, after an act that changed it. */
    public void refresh(EstateState estate) {
        heard(List.of(estate)).ifPresent(estate::quorumSilent);
    }

    /**
     * The same for a renewal that went by an old reading. That happens to all estates together, when another replica
     * renews too or the quorum was slow. So they share the next read of all estates, if one request serves all.
     */
    public void catchUp(EstateState estate) {
        if (heardTogether) {
            long before = readsBegun.get();
            readAllUnless(() -> readsBegun.get() != before);
        } else {
            refresh(estate);
        }
    }

    /** What is left out of this estate's documents, if anything is. */
    public Optional<MembersFinding> leftOut(EstateKey estate) {
        return Optional.of(parts.refusedOf(estate))
                .filter(names -> !names.isEmpty())
                .map(MembersFinding::leftOut);
    }
}
