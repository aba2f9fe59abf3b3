package dev.siaga.primacy;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.OperationResult;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.QuorumAnswer.Answered;
import dev.siaga.adapter.etcd.QuorumAnswer.Unavailable;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.adapter.etcd.TxnResult;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class RenewalsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Revision REVISION = new Revision("quorum", 1);
    private static final Set<Thread.State> WAITS = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);

    private final List<Txn> sent = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch first = new CountDownLatch(1);
    private final CountDownLatch go = new CountDownLatch(1);

    /** Takes a time with the first request, in which the others come in. */
    private Renewals to(Function<Txn, QuorumAnswer<TxnResult>> quorum) {
        return new Renewals((Etcd) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Etcd.class}, (_, method, arguments) -> {
                    assertEquals("txn", method.getName());
                    Txn txn = (Txn) arguments[0];
                    sent.add(txn);
                    first.countDown();
                    assertTrue(go.await(10, TimeUnit.SECONDS));
                    return quorum.apply(txn);
                }));
    }

    private static Txn renewal(String estate) {
        return Txn.always(new Operation.Put(estate, "", 0));
    }

    /** Those of estates that are lost aren't taken. */
    private static TxnResult result(Txn txn) {
        Operation step = txn.then().getFirst();
        return step instanceof Operation.Step
                ? new TxnResult(
                        true,
                        txn.then().stream()
                                .map(Operation.Step.class::cast)
                                .<OperationResult>map(one -> new OperationResult.Taken(result(one.txn())))
                                .toList())
                : new TxnResult(!((Operation.Put) step).key().startsWith("lost"), List.of());
    }

    private List<QuorumAnswer<TxnResult>> write(Renewals renewals, List<String> estates) throws Exception {
        List<Future<QuorumAnswer<TxnResult>>> answers = new ArrayList<>();
        for (String estate : estates) {
            var answer = new FutureTask<>(
                    () -> renewals.write(renewal(estate), estate.equals("late") ? Duration.ZERO : PATIENCE));
            answers.add(answer);
            Thread writer = Thread.startVirtualThread(answer);
            assertTrue(first.await(10, TimeUnit.SECONDS));
            await().until(() -> WAITS.contains(writer.getState()));
        }
        go.countDown();
        List<QuorumAnswer<TxnResult>> all = new ArrayList<>();
        for (Future<QuorumAnswer<TxnResult>> answer : answers) {
            all.add(answer.get());
        }
        return all;
    }

    private static boolean taken(QuorumAnswer<TxnResult> answer) {
        return assertInstanceOf(Answered.class, answer).value() instanceof TxnResult(boolean succeeded, List<?> _)
                && succeeded;
    }

    @Test
    void what_comes_in_meanwhile_goes_together_and_each_has_its_own_answer() throws Exception {
        var answers =
                write(to(txn -> new Answered<>(result(txn), REVISION)), List.of("first", "second", "lost", "third"));

        assertEquals(List.of(1, 3), sent.stream().map(txn -> txn.then().size()).toList());
        assertEquals(
                List.of(true, true, false, true),
                answers.stream().map(RenewalsTest::taken).toList());
    }

    @Test
    void one_that_is_refused_takes_no_other_with_it() throws Exception {
        var answers = write(
                to(txn -> txn.toString().contains("refused")
                        ? new Unavailable<>("etcdserver: requested lease not found", false)
                        : new Answered<>(result(txn), REVISION)),
                List.of("first", "refused", "third"));

        assertTrue(taken(answers.get(0)));
        assertInstanceOf(Unavailable.class, answers.get(1));
        assertTrue(taken(answers.get(2)));
    }

    @Test
    void a_silent_quorum_is_asked_once_for_all() throws Exception {
        var answers = write(to(_ -> new Unavailable<>("no answer", true)), List.of("first", "second", "third"));

        assertEquals(2, sent.size());
        answers.forEach(answer -> assertInstanceOf(Unavailable.class, answer));
    }

    @Test
    void one_whose_time_is_over_leaves_the_others_together() throws Exception {
        var answers =
                write(to(txn -> new Answered<>(result(txn), REVISION)), List.of("first", "late", "third", "fourth"));

        assertInstanceOf(Unavailable.class, answers.get(1));
        assertEquals(List.of(1, 2), sent.stream().map(txn -> txn.then().size()).toList());
    }
}
