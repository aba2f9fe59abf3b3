package dev.siaga.patroni;

import dev.siaga.adapter.patroni.PatroniAnswer;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.estate.EstateState;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** What Patroni is told to do with one member. Each order answers what stood in the way. */
record MemberOrders(PatroniClient patroni, PatroniMembers members, PatroniAnnotations notes) {
    /** So many loops Patroni has for choosing by itself. */
    private static final int LOOPS = 2;

    /** Makes it the leader of a city that has none. */
    Optional<String> lead(EstateState estate, String name) {
        Timing.LockTiming timing = estate.observation()
                .settings()
                .map(Observation.Settings::timing)
                .orElseGet(() -> estate.estate().timing().lock());
        Duration loops = timing.loopWait().multipliedBy(LOOPS);
        if (!notes.unlocked(estate.local(), timing.ttl(), loops, estate.clock().now())) {
            return Optional.of("Patroni may still choose by itself");
        }
        return order(estate, name, member -> underWay(patroni.lead(member, name)));
    }

    /** Has it cloned again. */
    Optional<String> reinitialize(EstateState estate, String name) {
        return cloned(estate, name, order(estate, name, patroni::reinitialize));
    }

    /** Remembers the clone, unless something stood in its way. */
    static Optional<String> cloned(EstateState estate, String name, Optional<String> obstacle) {
        if (obstacle.isEmpty()) {
            estate.members().starts().cloned(name);
            estate.replication().stalls().cloned(name);
        }
        return obstacle;
    }

    /** Has its database restarted, unless it leads by now. */
    Optional<String> restart(EstateState estate, String name) {
        Optional<String> obstacle = order(estate, name, member -> underWay(patroni.restartReplica(member)));
        if (obstacle.isEmpty()) {
            estate.replication().detours().restarted(name);
        }
        return obstacle;
    }

    /** Patroni answers these orders only when it is done, and goes on if nobody waits for that. */
    private static PatroniAnswer<Boolean> underWay(PatroniAnswer<Boolean> answer) {
        return answer instanceof PatroniAnswer.Unreachable<Boolean> late && late.sent()
                ? new PatroniAnswer.Answered<>(true)
                : answer;
    }

    private Optional<String> order(
            EstateState estate, String name, Function<PatroniMember, PatroniAnswer<Boolean>> order) {
        Optional<PatroniMember> member = members.member(estate.local(), name);
        return member.isEmpty() ? Optional.of(name + " is gone") : obstacle(order.apply(member.get()));
    }

    private static Optional<String> obstacle(PatroniAnswer<Boolean> answer) {
        return switch (answer) {
            case PatroniAnswer.Answered<Boolean> _ -> Optional.empty();
            case PatroniAnswer.Unreachable<Boolean> u -> Optional.of(u.reason());
            case PatroniAnswer.Refused<Boolean> r ->
                Optional.of("it answers %d: %s".formatted(r.status(), r.message()));
            case PatroniAnswer.Conflict<Boolean> c -> Optional.of("it answers 409: " + c.message());
            case PatroniAnswer.Unparseable<Boolean> u -> Optional.of(u.reason());
        };
    }
}
