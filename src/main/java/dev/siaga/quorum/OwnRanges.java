package dev.siaga.quorum;

import dev.siaga.adapter.etcd.KeyRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The ranges of keys in which this shard's estates are. Each range costs a part of every request, so neighbours share one
 * until an answer has shown another shard's estate between them. An operator without shards reads one range.
 */
final class OwnRanges {
    private final NavigableSet<String> others = new TreeSet<>();

    /** @param prefixes of all estates that an answer has shown */
    void shown(Collection<String> prefixes) {
        others.addAll(prefixes);
    }

    /** @param own the prefixes of this shard's estates */
    List<KeyRange> of(SortedSet<String> own) {
        others.removeAll(own);
        List<KeyRange> ranges = new ArrayList<>();
        for (String prefix : own) {
            boolean joins = !ranges.isEmpty()
                    && (ranges.size() == PartsReader.AT_ONCE
                            || others.subSet(ranges.getLast().last(), prefix).isEmpty());
            ranges.add(new KeyRange(joins ? ranges.removeLast().first() : prefix, prefix));
        }
        return ranges;
    }
}
