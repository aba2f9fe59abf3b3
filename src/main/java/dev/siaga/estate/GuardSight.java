package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.fencing.FenceCheck;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** What this replica last saw of an estate's guard, the admission policy and its binding: its fault with the remedy, and how old that sight is. */
public final class GuardSight {
    private static final Duration FAULT_AGAIN = Duration.ofSeconds(1);
    private static final Optional<String> UNCHECKED = Optional.of(FenceCheck.UNCHECKED);
    private static final Optional<String> UNCHECKABLE = Optional.of(
            "the admission policy and its binding can't be checked: see the policy's condition Applied in that city");

    private final OperatorClock clock;
    private volatile Optional<String> fault = UNCHECKED;
    private volatile OptionalLong firstTriedAt = OptionalLong.empty();
    private volatile boolean stood;
    private volatile Optional<String> kept = Optional.empty();
    private volatile boolean permitKept;
    private volatile long checkedAt;
    private volatile boolean changed = true;
    private volatile Optional<LocalCity.Scope> scope = Optional.empty();

    GuardSight(OperatorClock clock) {
        this.clock = clock;
        this.checkedAt = clock.nanoTime();
    }

    /** Whose Patroni the guard judges: fixed when it was set, in an object that nobody may write who may only write in one namespace. */
    public void guards(Optional<LocalCity.Scope> found) {
        scope = found.or(() -> scope);
    }

    LocalCity guarded(LocalCity manifest) {
        return scope.map(manifest::withMembers).orElse(manifest);
    }

    /** Why a change of Patroni's scope isn't taken, with the remedy. */
    Optional<String> refusedScope(EstateKey key, City self, LocalCity manifest) {
        return scope.filter(fixed -> !fixed.equals(manifest.members()))
                .map(fixed ->
                        "CityCluster %s: %s fixed while Siaga manages the estate, at %s: set them back. If %s has really changed, an administrator of the cluster runs: kubectl annotate validatingadmissionpolicybinding %s siaga.dev/scope=%s --overwrite"
                                .formatted(
                                        self,
                                        manifest.cloudNativePg()
                                                ? "the engine and spec.cloudNativePG.cluster are"
                                                : "spec.patroni.scopeLabel and scope are",
                                        fixed,
                                        manifest.cloudNativePg() ? "the Cluster" : "Patroni's scope",
                                        key.bindingName(),
                                        manifest.members()));
    }

    public void seen(Optional<String> found) {
        fault = found;
        stood = stood || found.isEmpty();
        checkedAt = clock.nanoTime();
    }

    /** A first check that doesn't end is a fault, too: nobody is told of one that is only awaited. */
    public Optional<String> fault() {
        Optional<String> found = fault;
        boolean overdue = found.equals(UNCHECKED)
                && firstTriedAt.isPresent()
                && clock.nanoTime() - firstTriedAt.getAsLong() >= PollSchedule.STARTUP_TIMEOUT.toNanos();
        return overdue ? UNCHECKABLE : found;
    }

    /** Whether it was ever seen standing: what is missing then was removed. */
    public boolean stood() {
        return stood;
    }

    /** Whether a part is seen for the first time that stands though somebody has deleted it. */
    public boolean kept(Optional<String> now) {
        boolean anew = now.isPresent() && !now.equals(kept);
        kept = now;
        return anew;
    }

    public void permitKept(boolean now) {
        permitKept = now;
    }

    /** Whether the permit that was last read stands though somebody has deleted it. */
    public boolean permitKept() {
        return permitKept;
    }

    /** Somebody changed a part of it since the last look began. */
    public void changed() {
        changed = true;
    }

    public void checking() {
        if (firstTriedAt.isEmpty()) {
            firstTriedAt = OptionalLong.of(clock.nanoTime());
        }
        changed = false;
    }

    /** Whether it was seen at that time of the estate's clock or later. */
    public boolean checkedSince(long nanos) {
        return checkedAt - nanos >= 0;
    }

    /** Whether it stood at the last look, and nobody has been seen to change it since. */
    public boolean calm() {
        return !changed && fault.isEmpty();
    }

    public boolean checkDue(Duration every) {
        long ago = clock.nanoTime() - checkedAt;
        return changed || ago >= (fault.isPresent() ? FAULT_AGAIN : every).toNanos();
    }

    /** Whether a round has begun since the last look. Rounds begin at the same moments for all estates. */
    public boolean roundBegun(Duration every) {
        return Math.floorDiv(clock.nanoTime(), every.toNanos()) != Math.floorDiv(checkedAt, every.toNanos());
    }
}
