package dev.siaga.adapter.etcd;

import dev.siaga.adapter.etcd.QuorumAnswer.Answered;
import dev.siaga.adapter.etcd.QuorumAnswer.Unavailable;
import dev.siaga.lab.Patience;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** What a quorum said. No answer is a failure, and never passes as "there is none". */
public final class Answers {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private Answers() {}

    public static <T> T answered(QuorumAnswer<T> answer) {
        return switch (answer) {
            case Answered<T>(T value, Revision _) -> value;
            case Unavailable<T>(String reason, boolean _) -> throw new AssertionError(reason);
        };
    }

    /** For a question that may be asked twice: for a moment the quorum may have no leader. */
    public static <T> T settled(Supplier<QuorumAnswer<T>> question) {
        var last = new AtomicReference<QuorumAnswer<T>>();
        Patience.until(
                "the quorum's answer",
                PATIENCE,
                () -> {
                    last.set(question.get());
                    return last.get() instanceof Answered;
                },
                () -> ": " + last.get());
        return answered(last.get());
    }
}
