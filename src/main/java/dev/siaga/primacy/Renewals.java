package dev.siaga.primacy;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.OperationResult;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.QuorumAnswer.Answered;
import dev.siaga.adapter.etcd.QuorumAnswer.Unavailable;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.adapter.etcd.TxnResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the renewals of many estates. While one request is under way others come in, and all of these go with the next: the quorum agrees on
 * them once. Each takes effect, or not, by its own conditions.
 */
final class Renewals {
    /** etcd takes 128 operations in a transaction, and as many less in each that is part of it. */
    private static final int AT_ONCE = 100;

    private static final Unavailable<TxnResult> LATE =
            new Unavailable<>("the quorum was still busy with other renewals", false);

    private static final Unavailable<TxnResult> STRANGE =
            new Unavailable<>("the quorum answered another question", true);

    private final Etcd etcd;
    private final Deque<Renewal> waiting = new ArrayDeque<>();
    private boolean sending;

    Renewals(Etcd etcd) {
        this.etcd = etcd;
    }

    private static final class Renewal {
        private final Txn txn;
        private final Duration within;
        private final long since = System.nanoTime();
        private final CompletableFuture<QuorumAnswer<TxnResult>> answer = new CompletableFuture<>();

        Renewal(Txn txn, Duration within) {
            this.txn = txn;
            this.within = within;
        }

        Duration left() {
            return within.minusNanos(System.nanoTime() - since);
        }

        void answered(QuorumAnswer<TxnResult> said) {
            answer.complete(said);
        }
    }

    /** No two at the same time may write to the same keys. */
    QuorumAnswer<TxnResult> write(Txn txn, Duration within) {
        Renewal own = new Renewal(txn, within);
        if (isFirst(own)) {
            sendNext();
        }
        return own.answer.join();
    }

    private synchronized boolean isFirst(Renewal renewal) {
        waiting.add(renewal);
        boolean first = !sending;
        sending = true;
        return first;
    }

    /** Who has its answer goes on to its permit at once. So another thread sends what has come in meanwhile. */
    private void sendNext() {
        List<Renewal> together = next();
        try {
            send(together);
        } catch (RuntimeException | Error e) {
            together.forEach(renewal -> renewal.answer.completeExceptionally(e));
            throw e;
        } finally {
            if (moreToSend()) {
                Thread.ofPlatform().name("siaga-renewal-batch").daemon().start(this::sendNext);
            }
        }
    }

    private synchronized boolean moreToSend() {
        sending = !waiting.isEmpty();
        return sending;
    }

    private synchronized List<Renewal> next() {
        List<Renewal> together = new ArrayList<>();
        while (together.size() < AT_ONCE && !waiting.isEmpty()) {
            Renewal next = waiting.remove();
            if (together.isEmpty() && waiting.isEmpty() || next.left().isPositive()) {
                together.add(next);
            } else {
                next.answered(LATE); // it would leave the others no time
            }
        }
        return together;
    }

    private void send(List<Renewal> together) {
        if (together.size() == 1) {
            Renewal only = together.getFirst();
            only.answered(etcd.txn(only.txn, only.within));
            return;
        }
        Duration left = together.stream()
                .map(Renewal::left)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        switch (left.isPositive() ? etcd.txn(asOne(together), left) : LATE) {
            case Answered<TxnResult>(TxnResult result, Revision revision) -> {
                List<OperationResult> results = result.results();
                for (int i = 0; i < together.size(); i++) {
                    together.get(i)
                            .answered(
                                    i < results.size() && results.get(i) instanceof OperationResult.Taken(var step)
                                            ? new Answered<>(step, revision)
                                            : STRANGE);
                }
            }
            // One of them may be refused, and the others with it.
            case Unavailable<TxnResult>(String _, boolean ambiguous)
            when !ambiguous -> together.forEach(this::sendAlone);
            case Unavailable<TxnResult> silence -> together.forEach(renewal -> renewal.answered(silence));
        }
    }

    private void sendAlone(Renewal renewal) {
        Duration left = renewal.left();
        renewal.answered(left.isPositive() ? etcd.txn(renewal.txn, left) : LATE);
    }

    private static Txn asOne(List<Renewal> together) {
        return Txn.always(together.stream()
                .map(renewal -> new Operation.Step(renewal.txn))
                .toArray(Operation[]::new));
    }
}
