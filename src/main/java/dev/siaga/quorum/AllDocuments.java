package dev.siaga.quorum;

import dev.siaga.adapter.etcd.Changes;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyRange;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.QuorumAnswer.Answered;
import dev.siaga.adapter.etcd.QuorumAnswer.Unavailable;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.estate.EstateKey;
import dev.siaga.operator.OperatorClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The documents of this shard's estates as a majority has them now. Only what has changed since the last answer is asked for, in a read that proves as much as one of
 * everything. All of them are read again after a silence, where some were deleted, when the ranges change, and from time to time.
 */
final class AllDocuments {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration KNOWN_FOR = Duration.ofMinutes(1);

    private final Etcd etcd;
    private final OperatorClock clock;
    /** By the estate's prefix, each in the order of the keys: another list when one of them has changed. */
    private final Map<String, List<KeyValue>> known = new HashMap<>();

    private final OwnRanges own = new OwnRanges();
    private List<KeyRange> ranges = List.of();
    private Optional<Revision> at = Optional.empty();
    private long wholeAt;
    private long inAll;

    AllDocuments(Etcd etcd, OperatorClock clock) {
        this.etcd = etcd;
        this.clock = clock;
    }

    /** The documents of an estate at the last answer. */
    List<KeyValue> of(EstateKey estate) {
        return known.getOrDefault(estate.prefix(), List.of());
    }

    /** Brings them up to date. Answers which estates have others than before, by their prefixes. */
    QuorumAnswer<Set<String>> read(Collection<EstateKey> estates) {
        List<KeyRange> before = ranges;
        ranges = own.of(estates.stream().map(EstateKey::prefix).collect(Collectors.toCollection(TreeSet::new)));
        if (at.isEmpty()) {
            // After a silence all is busy, and the answer is the longest there is. Who gives it up too soon asks again
            // and again, and leaves no time for permits.
            return whole(etcd.longRead(ranges, PATIENCE.multipliedBy(3)));
        }
        Optional<Revision> last =
                at.filter(_ -> ranges.equals(before) && clock.nanoTime() - wholeAt < KNOWN_FOR.toNanos());
        at = Optional.empty();
        if (last.isPresent()) {
            switch (etcd.changes(ranges, last.get().number() + 1, PATIENCE)) {
                case Answered<Changes>(Changes changes, Revision revision) -> {
                    if (revision.continues(last.get())) {
                        Set<String> changed = take(changes.changed());
                        if (inAll == changes.inAll()) {
                            at = Optional.of(revision);
                            return new Answered<>(changed, revision);
                        }
                    }
                }
                case Unavailable<Changes>(String reason, boolean ambiguous) -> {
                    return new Unavailable<>(reason, ambiguous);
                }
            }
        }
        return whole(etcd.changes(ranges, 0, PATIENCE));
    }

    private QuorumAnswer<Set<String>> whole(QuorumAnswer<Changes> answer) {
        return switch (answer) {
            case Answered<Changes>(Changes all, Revision revision) -> {
                Set<String> changed = new HashSet<>(known.keySet()); // of some, nothing may be left
                known.clear();
                inAll = 0;
                wholeAt = clock.nanoTime();
                at = Optional.of(revision);
                changed.addAll(take(all.changed()));
                yield new Answered<>(changed, revision);
            }
            case Unavailable<Changes>(String reason, boolean ambiguous) -> new Unavailable<>(reason, ambiguous);
        };
    }

    private Set<String> take(List<KeyValue> pairs) {
        Map<String, List<KeyValue>> byEstate =
                pairs.stream().collect(Collectors.groupingBy(pair -> QuorumReader.prefix(pair.key())));
        byEstate.forEach((estate, changed) -> {
            List<KeyValue> before = known.getOrDefault(estate, List.of());
            List<KeyValue> now = with(before, changed);
            inAll += now.size() - before.size();
            known.put(estate, now);
        });
        own.shown(byEstate.keySet());
        return byEstate.keySet();
    }

    private static List<KeyValue> with(List<KeyValue> before, List<KeyValue> changed) {
        Set<String> keys = changed.stream().map(KeyValue::key).collect(Collectors.toSet());
        List<KeyValue> now = new ArrayList<>(changed);
        before.stream().filter(pair -> !keys.contains(pair.key())).forEach(now::add);
        now.sort(Comparator.comparing(KeyValue::key));
        return List.copyOf(now);
    }
}
