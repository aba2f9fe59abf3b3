package dev.siaga.quorum;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.OperatorClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Reads estates by their parts, many parts in one transaction, and so each estate at one revision. A part that is longer than anything Siaga
 * writes is refused: its value isn't asked for any more, and now and then it is looked at by itself.
 */
final class PartsReader {
    private static final Logger LOG = Logger.getLogger(PartsReader.class);
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration REFUSED_FOR = Duration.ofSeconds(30);
    private static final int LOOKED_AT_AGAIN = 4;
    /** etcd takes 128 operations in a transaction unless it is told otherwise. */
    static final int AT_ONCE = 120;

    private record Refusal(EstateKey estate, long at) {}

    private record Asked(EstateParts.Subject of, List<Operation> questions) {}

    private final Etcd etcd;
    private final OperatorClock clock;
    private final Map<Operation, Refusal> refused = new ConcurrentHashMap<>();
    private final Map<EstateKey, Asked> asked = new ConcurrentHashMap<>();

    PartsReader(Etcd etcd, OperatorClock clock) {
        this.etcd = etcd;
        this.clock = clock;
    }

    /** As many estates together as one transaction can read. */
    List<List<EstateState>> batches(Iterable<EstateState> estates) {
        List<List<EstateState>> batches = new ArrayList<>();
        int room = 0;
        for (EstateState estate : estates) {
            int questions = questions(estate).size();
            if (questions > room) {
                batches.add(new ArrayList<>());
                room = AT_ONCE;
            }
            batches.getLast().add(estate);
            room -= questions;
        }
        return batches;
    }

    private List<Operation> questions(EstateState estate) {
        EstateParts.Subject subject = EstateParts.Subject.of(estate);
        Asked last = asked.get(estate.key());
        if (last == null || !last.of().equals(subject)) {
            last = new Asked(subject, subject.questions());
            asked.put(estate.key(), last);
        }
        return last.questions();
    }

    QuorumAnswer<Map<EstateKey, List<KeyValue>>> read(List<EstateState> estates) {
        List<List<Operation>> parts =
                estates.stream().map(estate -> unrefused(questions(estate))).toList();
        List<Operation> all = parts.size() == 1
                ? parts.getFirst()
                : parts.stream().flatMap(List::stream).toList();
        return etcd.read(all, PATIENCE).map(found -> {
            Iterator<List<KeyValue>> answers = found.iterator();
            Map<EstateKey, List<KeyValue>> byEstate = new HashMap<>();
            for (int i = 0; i < parts.size(); i++) {
                EstateKey key = estates.get(i).key();
                byEstate.put(key, pairs(key, parts.get(i), answers));
            }
            return byEstate;
        });
    }

    private List<Operation> unrefused(List<Operation> questions) {
        return refused.isEmpty()
                ? questions
                : questions.stream()
                        .flatMap(question -> refused.containsKey(question)
                                ? EstateParts.spared(question).stream()
                                : Stream.of(question))
                        .toList();
    }

    /** A move may be among the answers twice. */
    private List<KeyValue> pairs(EstateKey estate, List<Operation> questions, Iterator<List<KeyValue>> answers) {
        Map<String, KeyValue> pairs = new TreeMap<>();
        for (Operation question : questions) {
            for (KeyValue pair : judged(estate, question, answers.next())) {
                pairs.putIfAbsent(pair.key(), pair);
            }
        }
        return List.copyOf(pairs.values());
    }

    /** What was read of an estate by its prefix, without the values that are too long. */
    List<KeyValue> judged(EstateKey estate, List<KeyValue> pairs) {
        return pairs.stream()
                .flatMap(pair -> judged(estate, new Operation.Get(pair.key()), List.of(pair)).stream())
                .toList();
    }

    private List<KeyValue> judged(EstateKey estate, Operation question, List<KeyValue> found) {
        if (!EstateParts.tooLong(question, found)) {
            return found;
        }
        refuse(estate, question);
        return found.stream().map(EstateParts::withoutValue).toList();
    }

    private void refuse(EstateKey estate, Operation question) {
        if (refused.put(question, new Refusal(estate, clock.nanoTime())) == null) {
            LOG.warnf("estate=%s %s at the quorum is left out: it is too long to be Siaga's", estate, name(question));
        }
    }

    /** After an answer that came too late or was too long, though the quorum answers: asks for each part alone, and refuses those that it is due to. */
    void findTooLong(List<EstateState> estates) {
        for (EstateState estate : estates) {
            for (Operation question : questions(estate)) {
                if (!refused.containsKey(question) && !judgedAlone(estate.key(), question)) {
                    return;
                }
            }
        }
    }

    /** False when the quorum is to blame: a single document always fits into an answer. A history may be too long for any. */
    private boolean judgedAlone(EstateKey estate, Operation question) {
        boolean history = question instanceof Operation.RangeOfLast;
        switch (etcd.read(List.of(question), PATIENCE)) {
            case QuorumAnswer.Answered<List<List<KeyValue>>>(List<List<KeyValue>> found, Revision _) ->
                judged(estate, question, found.getFirst());
            case QuorumAnswer.Unavailable<List<List<KeyValue>>> _ when history -> refuse(estate, question);
            case QuorumAnswer.Unavailable<List<List<KeyValue>>> _ -> {
                return false;
            }
        }
        return true;
    }

    /** Whoever wrote it may have been healed: then it is heard again. */
    void lookAgain() {
        if (refused.isEmpty()) {
            return;
        }
        refused.entrySet().stream()
                .filter(entry -> clock.nanoTime() - entry.getValue().at() >= REFUSED_FOR.toNanos())
                .limit(LOOKED_AT_AGAIN)
                .toList()
                .forEach(entry -> lookAgain(entry.getKey(), entry.getValue()));
    }

    private void lookAgain(Operation question, Refusal before) {
        if (etcd.read(List.of(question), PATIENCE)
                        instanceof QuorumAnswer.Answered<List<List<KeyValue>>>(List<List<KeyValue>> found, Revision _)
                && !EstateParts.tooLong(question, found.getFirst())) {
            refused.remove(question);
            LOG.infof("estate=%s %s at the quorum is read again", before.estate(), name(question));
        } else {
            refused.replace(question, new Refusal(before.estate(), clock.nanoTime()));
        }
    }

    void forget(Predicate<EstateKey> gone) {
        refused.values().removeIf(refusal -> gone.test(refusal.estate()));
        asked.keySet().removeIf(gone);
    }

    int refused() {
        return refused.size();
    }

    /** By the names of their keys. */
    List<String> refusedOf(EstateKey estate) {
        return refused.entrySet().stream()
                .filter(entry -> entry.getValue().estate().equals(estate))
                .map(entry -> name(entry.getKey()))
                .sorted()
                .toList();
    }

    private static String name(Operation question) {
        return switch (question) {
            case Operation.Get(String key) -> key;
            case Operation.RangeOfLast(String prefix, int _) -> prefix;
            default -> question.toString();
        };
    }
}
