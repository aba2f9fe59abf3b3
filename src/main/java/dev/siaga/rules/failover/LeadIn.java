package dev.siaga.rules.failover;

import dev.siaga.rules.failover.FailoverDecision.AwaitReceipts;
import dev.siaga.rules.failover.FailoverDecision.Hold;
import dev.siaga.rules.failover.FailoverDecision.WriteReceipts;
import dev.siaga.rules.failover.Quorum.Reachable;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What comes before a planned move stops the primary: its commits begin to wait for the successor. From then on that one has each acknowledged write, however the old
 * primary stops, and nobody has to wait until it runs again and tells where it stopped.
 */
final class LeadIn {
    /** More than a change of Patroni's configuration takes. A move that can't have this goes on without, and stops writes for longer. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private LeadIn() {}

    /** What is left to do; empty once the successor has everything, and where that can't be had. */
    static Optional<FailoverDecision> before(Snapshot s, Reachable q, EpochRecord record, City to) {
        Optional<String> successor = Receiving.leading(q, to);
        Optional<Evidence.Awaited> awaited = s.evidence()
                .settings()
                .map(Evidence.Settings::awaited)
                .filter(now -> !now.byPatroni() && (now.ours() || now.names().isEmpty()));
        Set<String> streaming = s.evidence()
                .running(Member.Role.PRIMARY)
                .map(primary -> primary.followers().caughtUp())
                .orElse(Set.of());
        boolean synchronous = s.estate().commits().synchronous();
        if (awaited.isEmpty()
                || successor.filter(streaming::contains).isEmpty()
                || !Receiving.apart(s, q)
                || Synchrony.shared(s, record.receipts()).isPresent()
                || Receiving.startsSoon(s)
                || synchronous && !record.receipts().waits()) {
            return Optional.empty();
        }
        int needed = synchronous ? Receipts.needed(s.estate().cities().size()) : 1;
        List<City> chosen = Stream.concat(Stream.of(to), Receiving.others(s).filter(city -> !city.equals(to)))
                .filter(city ->
                        Receiving.leading(q, city).filter(streaming::contains).isPresent())
                .limit(needed)
                .toList();
        String names = Receiving.names(
                needed,
                chosen.stream()
                        .flatMap(city -> Receiving.leading(q, city).stream())
                        .toList());
        if (chosen.size() < needed || synchronous && !known(q, record, chosen)) {
            return Optional.empty();
        }
        return awaited.get().names().filter(names::equals).isEmpty()
                ? Optional.of(new AwaitReceipts(
                        Optional.of(names),
                        Reason.SWITCHING,
                        "commits wait for %s, so that it has all of them when this city stops".formatted(to)))
                : proved(s, q, record, to, chosen);
    }

    /** Whether the one that would be primary there has each acknowledged write, and no other one has to be asked. */
    static boolean done(Snapshot s, EpochRecord record, City to) {
        return record.receipts().allIn(to, Sealing.others(s.estate(), record));
    }

    private static Optional<FailoverDecision> proved(
            Snapshot s, Reachable q, EpochRecord record, City to, List<City> chosen) {
        String successor = Receiving.leading(q, to).orElseThrow();
        // Who was counted before may have commits alone for as long as PostgreSQL may count it.
        Optional<Lsn> from = record.receipts().waits()
                ? s.streams().settled()
                : Optional.ofNullable(s.streams().counted().get(successor));
        if (from.filter(position -> Receiving.reached(q, record, to, position)).isEmpty()) {
            Duration most = record.receipts().waits()
                    ? PATIENCE.plus(s.estate().timing().fenceGrace(s.evidence()))
                    : PATIENCE;
            return s.streams().named().compareTo(most) >= 0
                    ? Optional.empty()
                    : Optional.of(new Hold(
                            Reason.SWITCHING, "waiting until " + to + " has each write that was acknowledged"));
        }
        Receipts next = record.receipts().with(to, Set.of(successor));
        for (City city :
                Receiving.others(s).filter(city -> !chosen.contains(city)).toList()) {
            next = next.with(city, Set.of());
        }
        return next.equals(record.receipts())
                ? Optional.empty()
                : Optional.of(new WriteReceipts(
                        record.epoch(), next, Reason.SWITCHING, to + " has each write that was acknowledged"));
    }

    /** PostgreSQL may count only those whose names are written down. */
    private static boolean known(Reachable q, EpochRecord record, List<City> chosen) {
        return chosen.stream()
                .allMatch(city -> Receiving.leading(q, city)
                        .filter(record.receipts().members().getOrDefault(city, Set.of())::contains)
                        .isPresent());
    }
}
