package dev.siaga.adapter.etcd;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.wire.BoundedExchange;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.HttpOutcome;
import dev.siaga.adapter.wire.MalformedAnswer;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Asks the members one after the other until one answers or the time is over. A request that must not be repeated goes on to the next member only
 * while it is certain that no member has acted on it. The next member is the first that answers a read: a broken link can silence the own
 * member and the leader together, and a permit doesn't last for two timeouts.
 */
final class EtcdCalls {
    /** gRPC codes of a request that etcd understood and refused: invalid, not found, denied, precondition, out of range, unimplemented. */
    private static final Set<Long> REFUSALS = Set.of(3L, 5L, 7L, 9L, 11L, 12L, 16L);

    /** What one member says of itself before it looks at a request: another one may well do it. */
    private static final Set<String> ITS_OWN = Set.of(
            "etcdserver: not capable", "etcdserver: rpc not supported for learner", "etcdserver: too many requests");

    static final int OK = 200;
    private static final String DENIED = "etcdserver: permission denied";

    /** A refusal is as good an answer as any. */
    private static final Call<Boolean> ANY_QUESTION =
            new Call<>("kv", "range", Encoding.key("/siaga/"), _ -> new Outcome.Done<>(true, Revision.NONE), true);

    private final EtcdGateway gateway;
    private final BoundedExchange exchange;
    private final Endpoints endpoints;
    private final Login login;
    private final Duration attempt;
    private final MemberChecks checks;
    /** The members with which the token is being tried. */
    private final Set<URI> doubted = ConcurrentHashMap.newKeySet();

    EtcdCalls(EtcdGateway gateway, BoundedExchange exchange, Endpoints endpoints, Login login, Duration attempt) {
        this.gateway = gateway;
        this.exchange = exchange;
        this.endpoints = endpoints;
        this.login = login;
        this.attempt = attempt;
        this.checks = new MemberChecks(member -> noted(member, check(member, login.token())));
    }

    private EtcdCalls(EtcdCalls same, Duration attempt) {
        this.gateway = same.gateway;
        this.exchange = same.exchange;
        this.endpoints = same.endpoints;
        this.login = same.login;
        this.attempt = attempt;
        this.checks = same.checks;
    }

    /** The same, where each member has at least this long to finish an answer. One that doesn't begin to answer is still left soon. */
    EtcdCalls givingEach(Duration time) {
        return time.compareTo(attempt) > 0 ? new EtcdCalls(this, time) : this;
    }

    /** One call of the gateway: its place, its body, how to read its answer, and whether a second run of it does harm. */
    record Call<T>(
            String service, String method, ObjectNode request, Function<Fields, Outcome<T>> read, boolean repeatable) {}

    sealed interface Outcome<T> {
        record Done<T>(T value, Revision revision) implements Outcome<T> {}

        /** The quorum understood and said no: no other member would say otherwise. Nothing happened, but for {@link Refusal#NO_SPACE}. */
        record Refused<T>(String reason) implements Outcome<T> {}

        record Failed<T>(String reason, boolean sent) implements Outcome<T> {}
    }

    <T> QuorumAnswer<T> ask(Call<T> call, Duration within) {
        long deadline = System.nanoTime() + within.toNanos();
        var failures = new ArrayList<String>();
        boolean sent = false;
        endpoints.dueForCheck(System.nanoTime()).ifPresent(checks::start);
        var untried = new ArrayList<>(endpoints.inOrder());
        while (!untried.isEmpty()) {
            Optional<URI> next = next(untried, failures, deadline, !sent || call.repeatable());
            if (next.isEmpty()) {
                break;
            }
            URI member = next.get();
            untried.remove(member);
            Optional<String> shown = login.token();
            switch (noted(member, askOne(member, call, shown, deadline))) {
                case Outcome.Done<T>(T value, Revision revision) -> {
                    login.answered(shown, revision);
                    return new QuorumAnswer.Answered<>(value, revision);
                }
                case Outcome.Refused<T>(String reason) -> {
                    if (DENIED.equals(reason)) {
                        login.denied(call, reason);
                    }
                    return new QuorumAnswer.Unavailable<>(reason, isNoSpace(reason));
                }
                case Outcome.Failed<T> failed -> {
                    failures.add(member.getHost() + ": " + failed.reason());
                    sent |= failed.sent();
                }
            }
        }
        return unavailable(failures, sent);
    }

    /** Empty if the request ends here. The checks that it starts then serve the next request. */
    private Optional<URI> next(List<URI> untried, List<String> failures, long deadline, boolean maySend) {
        boolean goesOn = maySend && deadline - System.nanoTime() > 0;
        if (failures.isEmpty() || untried.size() == 1) {
            return goesOn ? Optional.of(untried.getFirst()) : Optional.empty();
        }
        if (goesOn) {
            return checks.firstToAnswer(untried, deadline, failures::add);
        }
        untried.forEach(checks::start);
        return Optional.empty();
    }

    /** Asks each member for what only that one knows. The order of the members stays, because such an answer may need no majority. */
    <T> Map<URI, QuorumAnswer<T>> askEach(Call<T> call, Duration each) {
        Map<URI, QuorumAnswer<T>> answers = new LinkedHashMap<>();
        for (URI member : endpoints.all()) {
            answers.put(
                    member,
                    switch (askOne(member, call, login.token(), System.nanoTime() + each.toNanos())) {
                        case Outcome.Done<T>(T value, Revision revision) ->
                            new QuorumAnswer.Answered<>(value, revision);
                        case Outcome.Refused<T>(String reason) -> new QuorumAnswer.Unavailable<>(reason, false);
                        case Outcome.Failed<T>(String reason, boolean sent) ->
                            new QuorumAnswer.Unavailable<>(reason, sent);
                    });
        }
        return answers;
    }

    /**
     * Asks the first member alone. The order of the members stays: one that is cut off from the others still answers
     * what needs no majority.
     */
    <T> Outcome<T> askFirst(Call<T> call, Duration within) {
        return send(endpoints.all().getFirst(), call, login.token(), System.nanoTime() + within.toNanos());
    }

    /** Whether a read without a token is turned away. Empty if no member says. The order of the members stays. */
    Optional<Boolean> asksWhoSpeaks(Duration each) {
        for (URI member : endpoints.inOrder()) {
            Outcome<Boolean> said = send(member, ANY_QUESTION, Optional.empty(), System.nanoTime() + each.toNanos());
            if (said instanceof Outcome.Done) {
                return Optional.of(false);
            }
            if (said instanceof Outcome.Refused<Boolean>(String reason)
                    && (Login.isWanted(reason) || Login.TURNED_AWAY.equals(reason))) {
                return Optional.of(true);
            }
        }
        return Optional.empty();
    }

    private static <T> QuorumAnswer<T> unavailable(List<String> failures, boolean sent) {
        return new QuorumAnswer.Unavailable<>(failures.isEmpty() ? "no time left" : String.join("; ", failures), sent);
    }

    private <T> Outcome<T> askOne(URI member, Call<T> call, Optional<String> token, long deadline) {
        Outcome<T> first = send(member, call, token, deadline);
        Outcome<T> result = first instanceof Outcome.Refused<T>(String reason) && Login.isWanted(reason)
                ? askAsUser(member, call, token, reason, deadline)
                : first;
        if (result instanceof Outcome.Failed<T>(String _, boolean sent) && sent && token.isPresent()) {
            doubt(member, token);
        }
        return result;
    }

    private <T> Outcome<T> noted(URI member, Outcome<T> result) {
        if (result instanceof Outcome.Failed) {
            endpoints.failed(member, System.nanoTime());
        } else {
            endpoints.answered(member);
        }
        return result;
    }

    /** Requests go on with the token meanwhile: most often the quorum is only slow, and a login would make it slower. */
    private void doubt(URI member, Optional<String> token) {
        if (doubted.add(member)) {
            Thread.startVirtualThread(() -> {
                try {
                    replaceIfToBlame(member, token);
                } finally {
                    doubted.remove(member);
                }
            });
        }
    }

    /**
     * A token holds the place in the quorum's log at which it was given, and etcd keeps whoever shows it waiting until its log has come that far. After
     * a restore, or a new beginning, that takes as many writes as there had been before. Then a member answers only those who don't show it.
     */
    private void replaceIfToBlame(URI member, Optional<String> token) {
        if (answers(member, Optional.empty()) && !answers(member, token)) {
            long deadline = System.nanoTime() + attempt.toNanos();
            if (logIn(member, token, "nothing, to the token from before", deadline) instanceof Outcome.Refused) {
                login.forget(token);
            }
        }
    }

    private boolean answers(URI member, Optional<String> token) {
        return !(check(member, token) instanceof Outcome.Failed);
    }

    private Outcome<Boolean> check(URI member, Optional<String> token) {
        return send(member, ANY_QUESTION, token, System.nanoTime() + attempt.toNanos());
    }

    private Outcome<String> logIn(URI member, Optional<String> unknown, String reason, long deadline) {
        return login.renew(unknown, reason, deadline, request -> send(member, request, Optional.empty(), deadline));
    }

    /** The quorum didn't look at the request, for it asks who speaks first: so it is sent once more even when it must not run twice. */
    private <T> Outcome<T> askAsUser(URI member, Call<T> call, Optional<String> unknown, String reason, long deadline) {
        return switch (logIn(member, unknown, reason, deadline)) {
            case Outcome.Done<String>(String token, Revision _) -> send(member, call, Optional.of(token), deadline);
            case Outcome.Refused<String>(String why) -> new Outcome.Refused<>(why);
            case Outcome.Failed<String>(String why, boolean _) -> new Outcome.Failed<>(why, false);
        };
    }

    private <T> Outcome<T> send(URI member, Call<T> call, Optional<String> token, long deadline) {
        Duration left = Duration.ofNanos(deadline - System.nanoTime());
        HttpOutcome outcome = exchange.perform(
                () -> gateway.call(
                        member.toString(), token.orElse(null), call.service(), call.method(), call.request()),
                left.compareTo(attempt) < 0 ? left : attempt);
        return interpret(outcome, call);
    }

    private static <T> Outcome<T> interpret(HttpOutcome outcome, Call<T> call) {
        try {
            return switch (outcome) {
                case HttpOutcome.Failed(String reason, boolean sent) -> new Outcome.Failed<>(reason, sent);
                case HttpOutcome.Replied(int status, byte[] body)
                when status == OK -> call.read().apply(Fields.parse(body));
                case HttpOutcome.Replied(int _, byte[] body)
                when Login.isTurnedAway(body) -> new Outcome.Refused<>(Login.TURNED_AWAY);
                case HttpOutcome.Replied(int status, byte[] body) -> error(status, Fields.parse(body));
            };
        } catch (MalformedAnswer e) {
            return new Outcome.Failed<>(e.getMessage(), true);
        }
    }

    /** A stream wraps its error, whatever the status is. */
    static <T> Outcome<T> error(int status, Fields body) {
        Fields said =
                body.text("message").isPresent() ? body : body.object("error").orElse(body);
        String reason = said.text("message").orElse("status " + status);
        if (ITS_OWN.contains(reason)) {
            return new Outcome.Failed<>(reason, false);
        }
        return REFUSALS.contains(code(said)) || isNoSpace(reason)
                ? new Outcome.Refused<>(reason)
                : new Outcome.Failed<>(reason, true);
    }

    /** In a stream etcd 3.5 has another name for it than 3.6. */
    private static long code(Fields error) {
        return error.number("code").orElseGet(() -> error.number("grpc_code").orElse(-1));
    }

    private static boolean isNoSpace(String reason) {
        return Refusal.of(reason).filter(Refusal.NO_SPACE::equals).isPresent();
    }
}
