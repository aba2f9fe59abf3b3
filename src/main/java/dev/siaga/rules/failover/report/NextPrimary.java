package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.eligibility.SystemIdMismatch;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.switchover.Switchover;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.Optional;

/**
 * The database that is about to accept writes. Clients may be led there already: it refuses writes until it is
 * promoted, and their sessions outlast that. So nobody waits until the news of the promotion has reached all cities.
 */
public final class NextPrimary {

    private NextPrimary() {}

    /** The target of a switchover whose old primary has stopped. The Nodes follow the Service while that city is elected. */
    public static Optional<City> target(Snapshot s) {
        if (!(s.quorum() instanceof Quorum.Reachable q)) {
            return Optional.empty();
        }
        boolean stopped = q.holds(s.self())
                ? s.observation().standsBy()
                        && s.observation().running(Member.Role.PRIMARY).isEmpty()
                : q.holderLacksPrimary();
        return q.epoch()
                .filter(last -> q.holder().isPresent() ? stopped : Switchover.reservesEpoch(q, last))
                .flatMap(EpochRecord::successor);
    }

    /** Another city that has just won, and doesn't write yet. */
    public static Optional<City> elsewhere(Snapshot s) {
        if (!(s.quorum() instanceof Quorum.Reachable q) || q.holds(s.self()) || !q.holderLacksPrimary()) {
            return Optional.empty();
        }
        return q.epoch()
                .filter(won -> Duration.between(won.since(), s.now())
                                .compareTo(s.estate().engine().promotionTimeout())
                        < 0)
                .flatMap(_ -> q.holder())
                .map(Quorum.Holder::city);
    }

    /** The member that Patroni promotes while this city holds primacy. Before that it may choose another one. */
    public static Optional<Member.Running> here(Snapshot s) {
        return s.quorum() instanceof Quorum.Reachable q
                        && q.holds(s.self())
                        && s.observation().running(Member.Role.PRIMARY).isEmpty()
                ? s.observation()
                        .running(Member.Role.PROMOTING)
                        .filter(member -> !SystemIdMismatch.substitutes(s, member))
                : Optional.empty();
    }

    /** Whether another city takes the step after this decision, so that the quorum must be read again soon. */
    public static boolean awaited(Snapshot s, FailoverDecision decision) {
        return s.handedOver() || elsewhere(s).isPresent() || decision.awaitsAnother();
    }
}
