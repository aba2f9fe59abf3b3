package dev.siaga.adapter.etcd;

import static org.awaitility.Awaitility.await;

import dev.siaga.adapter.etcd.QuorumAnswer.Answered;
import dev.siaga.adapter.etcd.QuorumAnswer.Unavailable;
import java.time.Duration;
import java.util.concurrent.Callable;

/** What a quorum said. No answer is a failure, and never passes as "there is none". */
public final class Answers {

    private Answers() {}

    public static <T> T answered(QuorumAnswer<T> answer) {
        return switch (answer) {
            case Answered<T>(T value, Revision _) -> value;
            case Unavailable<T>(String reason, boolean _) -> throw new AssertionError(reason);
        };
    }

    /** For a question that may be asked twice: for a moment the quorum may have no leader. */
    public static <T> T settled(Duration atMost, Callable<QuorumAnswer<T>> question) {
        return answered(await("the quorum's answer")
                .pollDelay(Duration.ZERO)
                .atMost(atMost)
                .until(question, Answered.class::isInstance));
    }
}
