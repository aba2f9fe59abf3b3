package dev.siaga.rules.failover;

import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.Optional;

/**
 * The database that is about to accept writes. Clients may be led there already: it refuses writes until it is
 * promoted, and their sessions outlast that. So nobody waits until the news of the promotion has reached all cities.
 */
public final class NextPrimary {
    /** More than a promotion takes. Whoever needs longer is heard of in its turn. */
    private static final Duration PROMOTION = Duration.ofSeconds(10);

    private NextPrimary() {}

    /** Another city that has just won, and doesn't write yet. */
    public static Optional<City> elsewhere(Snapshot s) {
        if (!(s.quorum() instanceof Quorum.Reachable q) || q.holds(s.self()) || !q.holderLacksPrimary()) {
            return Optional.empty();
        }
        return q.epoch()
                .filter(won -> Duration.between(won.since(), s.now()).compareTo(PROMOTION) < 0)
                .flatMap(_ -> q.holder())
                .map(Quorum.Holder::city);
    }

    /** The member that Patroni promotes while this city holds primacy. Before that it may choose another one. */
    public static Optional<Member.Running> here(Snapshot s) {
        return s.quorum() instanceof Quorum.Reachable q
                        && q.holds(s.self())
                        && s.evidence().running(Member.Role.PRIMARY).isEmpty()
                ? s.evidence().running(Member.Role.PROMOTING).filter(member -> !OtherDatabase.substitutes(s, member))
                : Optional.empty();
    }
}
