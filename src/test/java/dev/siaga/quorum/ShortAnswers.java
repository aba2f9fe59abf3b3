package dev.siaga.quorum;

import dev.siaga.adapter.etcd.Changes;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.Grant;
import dev.siaga.adapter.etcd.KeyRange;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.LeaseState;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.adapter.etcd.TxnResult;
import dev.siaga.estate.GivenEstate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A quorum of which, as in reality, only answers up to a length are read. */
final class ShortAnswers implements Etcd {
    static final int LONGEST = 1 << 24;

    final TreeMap<String, KeyValue> pairs = new TreeMap<>();
    List<KeyRange> lastRanges = List.of();
    int asked;
    boolean silent;
    /** How long the last long answer might take. */
    Duration givenForLong = Duration.ZERO;
    /** What happens while an answer is on its way. */
    Runnable meanwhile = () -> {};

    private long revision = 1;

    void put(String key, String value) {
        pairs.put(key, new KeyValue(key, value, 1, ++revision, 1, 0));
    }

    @Override
    public QuorumAnswer<List<KeyValue>> range(String prefix, Duration within) {
        return answered(below(prefix), below(prefix));
    }

    @Override
    public QuorumAnswer<Changes> changes(List<KeyRange> ranges, long since, Duration within) {
        List<KeyValue> inside = ranges.stream()
                .flatMap(range -> pairs.subMap(range.first(), range.last() + Character.MAX_VALUE).values().stream())
                .toList();
        List<KeyValue> changed =
                inside.stream().filter(pair -> pair.modRevision() >= since).toList();
        lastRanges = ranges;
        return answered(new Changes(changed, inside.size()), changed);
    }

    @Override
    public QuorumAnswer<Changes> longRead(List<KeyRange> ranges, Duration within) {
        givenForLong = within;
        return changes(ranges, 0, within);
    }

    @Override
    public QuorumAnswer<Optional<KeyValue>> get(String key, Duration within) {
        return answered(Optional.ofNullable(pairs.get(key)), List.of());
    }

    @Override
    public QuorumAnswer<List<List<KeyValue>>> read(List<Operation> questions, Duration within) {
        List<List<KeyValue>> found = questions.stream().map(this::found).toList();
        return answered(found, found.stream().flatMap(List::stream).toList());
    }

    private List<KeyValue> found(Operation question) {
        return switch (question) {
            case Operation.Get(String key) ->
                Optional.ofNullable(pairs.get(key)).stream().toList();
            case Operation.GetWithoutValue(String key) ->
                Optional.ofNullable(pairs.get(key)).map(EstateParts::withoutValue).stream()
                        .toList();
            case Operation.RangeOfLast(String prefix, int atMost) ->
                below(prefix).reversed().stream().limit(atMost).toList();
            default -> throw new IllegalArgumentException(question.toString());
        };
    }

    private List<KeyValue> below(String prefix) {
        return List.copyOf(pairs.subMap(prefix, prefix + Character.MAX_VALUE).values());
    }

    private <T> QuorumAnswer<T> answered(T value, List<KeyValue> told) {
        asked++;
        long readAt = revision;
        meanwhile.run();
        if (silent) {
            return new QuorumAnswer.Unavailable<>("no answer", false);
        }
        return told.stream().mapToLong(pair -> pair.value().length()).sum() > LONGEST
                ? new QuorumAnswer.Unavailable<>("an answer of more than " + LONGEST + " bytes", false)
                : new QuorumAnswer.Answered<>(value, GivenEstate.revision(readAt));
    }

    @Override
    public QuorumAnswer<TxnResult> txn(Txn txn, Duration within) {
        throw new IllegalStateException("reading writes nothing");
    }

    @Override
    public QuorumAnswer<Grant> grant(Duration ttl, Duration within) {
        throw new IllegalStateException("reading needs no session");
    }

    @Override
    public QuorumAnswer<LeaseState> keepAlive(long lease, Duration within) {
        throw new IllegalStateException("reading needs no session");
    }

    @Override
    public QuorumAnswer<LeaseState.Gone> revoke(long lease, Duration within) {
        throw new IllegalStateException("reading needs no session");
    }
}
