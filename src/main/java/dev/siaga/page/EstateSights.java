package dev.siaga.page;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.Availabilities;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.page.Board;
import dev.siaga.rules.page.CityLine;
import dev.siaga.rules.page.CityMemory;
import dev.siaga.rules.page.CourseLeg;
import dev.siaga.rules.page.CourseMemory;
import dev.siaga.rules.page.EstateLine;
import dev.siaga.rules.page.EstateLine.Primary;
import dev.siaga.rules.words.Availability;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SiagaLevel;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The board as this replica sees it: judged anew from what it holds in memory, by the same rules by which the operator decides. */
@Singleton
class EstateSights {
    private record Seen(EstateKey estate, City city) {}

    private final EstateRegistry estates;
    private final Watches watches;
    private final CitySights cities;
    private final Map<Seen, CityMemory> memories = new HashMap<>();
    private final Map<EstateKey, CourseMemory> courses = new HashMap<>();

    EstateSights(EstateRegistry estates, Watches watches, CitySights cities) {
        this.estates = estates;
        this.watches = watches;
        this.cities = cities;
    }

    synchronized Board look(Instant now) {
        List<FailoverPolicy> policies = estates.policies().stream()
                .sorted(Comparator.comparing(
                                (FailoverPolicy p) -> p.getMetadata().getNamespace())
                        .thenComparing(p -> p.getMetadata().getName()))
                .toList();
        Set<EstateKey> known = policies.stream().map(EstateKey::of).collect(Collectors.toSet());
        memories.keySet().removeIf(seen -> !known.contains(seen.estate()));
        courses.keySet().retainAll(known);
        return new Board(
                now,
                estates.self().name(),
                watches.settled(),
                policies.stream().map(policy -> look(policy, now)).toList());
    }

    private EstateLine look(FailoverPolicy policy, Instant now) {
        EstateKey key = EstateKey.of(policy);
        return estates.find(key).map(estate -> look(policy, estate, now)).orElseGet(() -> unkept(policy, key));
    }

    private EstateLine look(FailoverPolicy policy, EstateView estate, Instant now) {
        Snapshot seen = estate.snapshot(now);
        if (seen.quorum().untried()) {
            return unkept(policy, estate.key());
        }
        AlertLevel readiness = estate.level(seen);
        EstateKey key = estate.key();
        boolean silent = seen.quorum() instanceof Quorum.Unreachable;
        CourseMemory course = follow(key, seen.quorum(), now);
        Availability availability = Availabilities.of(estate, seen);
        return new EstateLine(
                key.namespace(),
                key.policy(),
                readiness.level().number(),
                readiness.reasons(),
                primary(seen, estate, now),
                seen.quorum() instanceof Quorum.Unreachable lost
                        ? Optional.of(now.minus(lost.since()))
                        : Optional.empty(),
                estates.unusable(key),
                doing(policy),
                estate.estate().cities().stream()
                        .map(city -> city(estate, city, seen, availability, now))
                        .toList(),
                watches.budgets(key.namespace()),
                watches.incidents(key.namespace()),
                Lines.moves(policy, course::of),
                Optional.ofNullable(policy.getSpec().witness()),
                availability,
                Lines.elsewhere(policy, estate.self().name(), !silent));
    }

    /** A city may be chosen between two looks of the page: this one costs little, and nothing is drawn. */
    synchronized void follow(Instant now) {
        estates.all()
                .forEach(estate -> follow(
                        estate.key(), estate.quorum().quorum(estate.estate().timing()), now));
    }

    private CourseMemory follow(EstateKey key, Quorum quorum, Instant now) {
        CourseMemory course = courses.computeIfAbsent(key, _ -> new CourseMemory());
        if (quorum instanceof Quorum.Reachable q && q.epoch().isPresent()) {
            if (q.holder().isEmpty()) {
                course.vacant(now.minus(q.holderGoneFor()));
            } else if (q.holds(q.epoch().get().city())) {
                course.held(q.epoch().get().epoch(), q.epoch().get().since(), now);
            }
        }
        return course;
    }

    private CityLine city(EstateView estate, City city, Snapshot seen, Availability availability, Instant now) {
        boolean silent = seen.quorum() instanceof Quorum.Unreachable;
        // A dead city's last heartbeat stays at the quorum until its lease expires.
        boolean outlived = availability.writes() == Availability.Writes.PRIMARY_SILENT
                && seen.quorum() instanceof Quorum.Reachable q
                && q.holds(city);
        return memories.computeIfAbsent(new Seen(estate.key(), city), _ -> new CityMemory())
                .line(
                        city.name(),
                        city.equals(estate.self()),
                        silent,
                        outlived ? Optional.empty() : cities.look(estate, city, seen, availability),
                        now);
    }

    /** As its status says: this replica has just begun, or could never work with the policy. */
    private EstateLine unkept(FailoverPolicy policy, EstateKey key) {
        Optional<FailoverPolicyStatus> status = Optional.ofNullable(policy.getStatus());
        return new EstateLine(
                key.namespace(),
                key.policy(),
                status.map(FailoverPolicyStatus::level).map(EstateSights::level).orElse(0),
                status.map(FailoverPolicyStatus::levelReasons).orElse(List.of()),
                Optional.empty(),
                Optional.empty(),
                estates.unusable(key),
                doing(policy),
                List.of(),
                watches.budgets(key.namespace()),
                watches.incidents(key.namespace()),
                Lines.moves(policy, _ -> CourseLeg.Marks.NONE),
                Optional.ofNullable(policy.getSpec().witness()),
                Availability.UNKNOWN,
                Lines.elsewhere(policy, estates.self().name(), false));
    }

    /** While the quorum is silent the other cities may have elected another, of which nothing is heard here. */
    private static Optional<Primary> primary(Snapshot seen, EstateView estate, Instant now) {
        return switch (seen.quorum()) {
            case Quorum.Reachable q ->
                q.holder()
                        .map(holder -> own(holder, seen)
                                .orElseGet(() -> new Primary(
                                        holder.city().name(),
                                        holder.epoch(),
                                        q.epoch()
                                                .map(e -> now.minus(q.lastRenewalSeen())
                                                        .plus(e.lease())),
                                        false)));
            case Quorum.Unreachable _ ->
                estate.reading()
                        .holder()
                        .map(holder -> own(holder, seen)
                                .orElseGet(() ->
                                        new Primary(holder.city().name(), holder.epoch(), Optional.empty(), false)));
        };
    }

    private static Optional<Primary> own(Quorum.Holder holder, Snapshot seen) {
        return holder.city().equals(seen.self())
                        && seen.permit() instanceof Permit.Primary permit
                        && permit.epoch() == holder.epoch()
                ? Optional.of(new Primary(holder.city().name(), holder.epoch(), Optional.of(permit.until()), true))
                : Optional.empty();
    }

    /** What its operator decided last, in the decision's own words. */
    static Optional<EstateLine.Decision> doing(FailoverPolicy policy) {
        return Optional.ofNullable(policy.getStatus())
                .map(FailoverPolicyStatus::lastDecision)
                .map(last -> new EstateLine.Decision(
                        Objects.toString(last.reason(), ""), Objects.toString(last.message(), "")));
    }

    private static int level(String text) {
        return SiagaLevel.of(text).map(SiagaLevel::number).orElse(0);
    }
}
