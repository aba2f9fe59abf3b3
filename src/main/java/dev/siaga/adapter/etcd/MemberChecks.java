package dev.siaga.adapter.etcd;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds out which members reach a majority, without making a request wait for one that doesn't. */
final class MemberChecks {
    private record Result(URI member, EtcdCalls.Outcome<?> outcome) {}

    private final Function<URI, EtcdCalls.Outcome<?>> question;

    /** One for each member, however many requests have failed. */
    private final Map<URI, CompletableFuture<Result>> running = new ConcurrentHashMap<>();

    /** @param question asks for something that needs a majority */
    MemberChecks(Function<URI, EtcdCalls.Outcome<?>> question) {
        this.question = question;
    }

    void start(URI member) {
        check(member);
    }

    /** Asks all of them at once. It is empty if none has answered by the deadline. */
    Optional<URI> firstToAnswer(List<URI> members, long deadline, Consumer<String> failures) {
        BlockingQueue<Result> results = new LinkedBlockingQueue<>();
        members.forEach(member -> check(member).thenAccept(results::add));
        try {
            for (int open = members.size(); open > 0; open--) {
                Result result = results.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (result == null) {
                    failures.accept("no other member has answered in time");
                    break;
                }
                if (!(result.outcome() instanceof EtcdCalls.Outcome.Failed<?> failed)) {
                    return Optional.of(result.member());
                }
                failures.accept(result.member().getHost() + ": " + failed.reason());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private CompletableFuture<Result> check(URI member) {
        return running.compute(
                member,
                (_, last) -> last == null || last.isDone()
                        ? CompletableFuture.supplyAsync(
                                () -> new Result(member, question.apply(member)), Thread::startVirtualThread)
                        : last);
    }
}
