package dev.siaga.lab;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** An API server needs up to 30 s to learn of a custom kind: after that was defined, and after each of its own starts. */
public final class NewKinds {
    /** What is said meanwhile: by an admission policy whose parameter the kind is, and by kubectl. */
    private static final List<String> UNLEARNED = List.of(
            "not yet synced to use for admission",
            "failed to find resource referenced by paramKind",
            "ensure CRDs are installed first");

    private static final Duration LEARNING = Duration.ofSeconds(60);
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private NewKinds() {}

    /** Writes again while that is the reason for a refusal. Any other failure is thrown at once. */
    public static void onceKnown(Runnable write) {
        var patience = Instant.now().plus(LEARNING);
        while (true) {
            try {
                write.run();
                return;
            } catch (RuntimeException e) {
                var said = String.valueOf(e.getMessage());
                if (UNLEARNED.stream().noneMatch(said::contains)
                        || Instant.now().isAfter(patience)) {
                    throw e;
                }
                LockSupport.parkNanos(AGAIN.toNanos());
            }
        }
    }
}
