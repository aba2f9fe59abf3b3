package dev.siaga.lab.estate;

import static org.awaitility.Awaitility.await;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Move;
import dev.siaga.lab.City;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.core.ConditionTimeoutException;

/**
 * What the cities say that the last failover out of a city cost.
 *
 * @param words one for each thing that is said: a number of bytes, or why there is none
 */
record ToldLoss(List<String> words) {
    /** What PostgreSQL adds to its log when it stops, and a little more. */
    private static final long RECORD = 256;

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String UNKNOWN = "unknown";

    /** Waits until all cities say the same number, for a while. */
    static ToldLoss of(Policies policies, City from) {
        try {
            await().atMost(PATIENCE).until(() -> read(policies, from).certain());
        } catch (ConditionTimeoutException _) {
            // What they say instead is the answer.
        }
        return read(policies, from);
    }

    private static ToldLoss read(Policies policies, City from) {
        return new ToldLoss(policies.cities().stream()
                .map(city -> policies.status(city)
                        .map(FailoverPolicyStatus::history)
                        .flatMap(history -> latest(history, from))
                        .flatMap(move -> Optional.ofNullable(move.lostBytes()))
                        .map(Object::toString)
                        .orElse(UNKNOWN))
                .distinct()
                .toList());
    }

    private static Optional<Move> latest(List<Move> history, City from) {
        return history.stream()
                .filter(move -> from.name().equals(move.from()) && !move.from().equals(move.to()))
                .findFirst();
    }

    private boolean certain() {
        return words.size() == 1 && !words.contains(UNKNOWN);
    }

    /** Whether all say what the disk says, within a record, and nobody says that nothing was lost when rows were. */
    boolean agrees(long onDisk, int lostRows) {
        if (!certain()) {
            return false;
        }
        long told = Long.parseLong(words.getFirst());
        return Math.abs(told - onDisk) <= RECORD && (told > 0 || lostRows == 0);
    }

    /** The same where no member tells where its log ended: then all may say that they don't know. */
    boolean agreesOrIsUnknown(long onDisk, int lostRows) {
        return words.equals(List.of(UNKNOWN)) || agrees(onDisk, lostRows);
    }

    @Override
    public String toString() {
        return String.join("/", words);
    }
}
