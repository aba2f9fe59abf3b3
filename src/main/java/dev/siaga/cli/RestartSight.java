package dev.siaga.cli;

import dev.siaga.adapter.patroni.PendingRestart;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.cli.CityMembers.Member;
import dev.siaga.cli.CityMembers.Role;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All cities of an estate at one moment, and whether a restart may take its next step. */
record RestartSight(List<City> cities) {
    /** @param outdated why the policy's status can't be believed */
    record City(String name, FailoverPolicy policy, Optional<String> outdated, CityMembers.Look database) {
        Optional<FailoverPolicyStatus> status() {
            return Optional.ofNullable(policy.getStatus());
        }

        Optional<Member> primary() {
            return database.members().stream()
                    .filter(member -> member.role() == Role.PRIMARY)
                    .findFirst();
        }
    }

    City city(String name) {
        return cities.stream()
                .filter(city -> city.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    Stream<Member> members() {
        return cities.stream().flatMap(city -> city.database().members().stream());
    }

    /** Empty while no city says that it is primary, or while several do. */
    Optional<String> primary() {
        List<City> leading =
                cities.stream().filter(city -> Move.leads(city.policy())).toList();
        return leading.size() == 1 ? Optional.of(leading.getFirst().name()) : Optional.empty();
    }

    /** What no waiting cures. */
    Optional<String> refusal() {
        return first(RestartSight::withoutSwitchover).or(this::unequalLimits).or(this::loweredLimit);
    }

    /** Why no member can be spared now. */
    Optional<String> unhealthy() {
        return primary().isEmpty()
                ? Optional.of("no single city is seen to be primary")
                : first(city -> ownTrouble(city).or(() -> notReady(city))).or(this::notSynchronous);
    }

    /**
     * Whether a member receives no WAL, while all is well in the other cities. Its restart then takes nothing away. An old
     * primary is in that state after a change of the replication password, and only the restart cures it.
     */
    boolean needsRestartToStream(String city, Member member) {
        return member.role() == Role.DISCONNECTED
                && primary().filter(name -> !name.equals(city)).isPresent()
                && cities.stream()
                        .filter(other -> !other.name().equals(city))
                        .allMatch(other -> ownTrouble(other).isEmpty());
    }

    /** A new image may have made the city unfit to be primary, and only the restarted members show that. */
    Optional<String> unfit(String target) {
        return primary()
                .flatMap(name -> ComparisonText.unfit(city(name).policy().getStatus(), target))
                .map(why -> "%s may fail or corrupt indexes as primary, because %s".formatted(target, why));
    }

    /** A standby that has a lower limit than its new primary stops its replay. */
    Optional<String> standbyWithOldLimit() {
        return first(city -> city.database().members().stream()
                .filter(member -> member.role() != Role.PRIMARY)
                .flatMap(member -> pendingLimits(member).stream()
                        .map(setting -> "%s hasn't restarted for %s".formatted(member.name(), setting)))
                .findFirst());
    }

    /** The members that still run with an earlier setting or Pod template. */
    List<String> leftOver() {
        return cities.stream()
                .flatMap(city -> city.database().members().stream()
                        .flatMap(member -> member.awaited().stream()
                                .map(what -> "%s in %s (%s)".formatted(member.name(), city.name(), what))))
                .toList();
    }

    private static Optional<String> withoutSwitchover(City city) {
        if (Boolean.TRUE.equals(city.policy().getSpec().paused())) {
            return Optional.of("the estate is paused, so no switchover can start: run kubectl siaga resume");
        }
        return Boolean.TRUE.equals(city.policy().getSpec().dryRun())
                ? Optional.of("the estate is in the dry run, so no switchover can start: end that first")
                : Optional.empty();
    }

    private Optional<String> unequalLimits() {
        Map<String, String> usual = cities.getFirst().database().limits();
        return first(city -> city.database().limits().entrySet().stream()
                .filter(limit -> !limit.getValue().equals(usual.get(limit.getKey())))
                .map(limit ->
                        "Patroni's configuration has %s %s here, and %s in %s. A standby needs at least the value of its primary: set the same in every city"
                                .formatted(
                                        limit.getKey(),
                                        limit.getValue(),
                                        usual.get(limit.getKey()),
                                        cities.getFirst().name()))
                .findFirst());
    }

    /** Patroni starts a standby with the limits of its primary, and a promotion keeps them. So no switchover lowers one. */
    private Optional<String> loweredLimit() {
        return first(city -> city.primary().flatMap(primary -> {
            List<PendingRestart.Setting> limits = pendingLimits(primary);
            String named = limits.stream().map(Object::toString).collect(Collectors.joining(", "));
            if (limits.stream().noneMatch(PendingRestart.Setting::lowered)) {
                return Optional.empty();
            }
            return Optional.of(
                    limits.stream().allMatch(PendingRestart.Setting::lowered)
                            ? "only a restart of the primary itself can lower %s. Restart %s with patronictl restart, which stops writes for some seconds. Then run this command with --pending"
                                    .formatted(named, primary.name())
                            : "a higher limit needs the standbys first, and a lower one the primary (%s): take the lower one back, and change it afterwards"
                                    .formatted(named));
        }));
    }

    private static List<PendingRestart.Setting> pendingLimits(Member member) {
        return member.pending().map(PendingRestart::limits).orElse(List.of());
    }

    /** The role of each member is compared with that of its city, because either may be reported late. */
    private Optional<String> ownTrouble(City city) {
        String primary = primary().orElseThrow();
        boolean leads = city.name().equals(primary);
        String phase = Words.or(city.status().map(FailoverPolicyStatus::phase).orElse(null));
        boolean agrees = city.status()
                .filter(status -> primary.equals(status.holder()))
                .filter(_ -> leads || phase.equals("Standby"))
                .isPresent();
        return city.outdated()
                .or(() -> city.database().unsteady())
                .or(() -> Optional.of("it doesn't follow %s, and its phase is %s".formatted(primary, phase))
                        .filter(_ -> !agrees))
                .or(() -> Optional.of(leads ? "no member is primary" : "a member is still primary")
                        .filter(_ -> city.primary().isPresent() != leads));
    }

    /** Siaga 3 counts as ready, because a restart is the remedy for some of its causes. */
    private static Optional<String> notReady(City city) {
        Optional<Condition> ready = city.status().flatMap(status -> status.condition("Ready"));
        return ready.filter(condition -> condition.getStatus().equals("True")).isPresent()
                ? Optional.empty()
                : Optional.of("the estate isn't ready: "
                        + ready.map(Condition::getMessage).orElse("no operator has reported on it yet"));
    }

    /** The city that has just restarted must confirm commits again before the next one stops doing so. */
    private Optional<String> notSynchronous() {
        City primary = city(primary().orElseThrow());
        boolean allConfirm = primary.status()
                .map(FailoverPolicyStatus::replication)
                .filter(replication -> "Synchronous".equals(replication.mode()))
                .filter(replication -> Objects.requireNonNullElse(replication.inStep(), List.of())
                                .size()
                        == cities.size() - 1)
                .isPresent();
        return Optional.of("not every standby city confirms commits: see the condition Synchronous")
                .filter(_ -> synchronous(primary) && !allConfirm);
    }

    static boolean synchronous(City city) {
        return "Synchronous".equals(city.policy().getSpec().replication());
    }

    private Optional<String> first(Function<City, Optional<String>> trouble) {
        return cities.stream()
                .flatMap(city -> trouble.apply(city).map(why -> city.name() + ": " + why).stream())
                .findFirst();
    }
}
