package dev.siaga.simulation;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Permit;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A human pauses the primary city's Patroni, sets failsafe_mode, or takes the agents out of its Pods. A partition that comes
 * before Siaga has recorded that gives two primaries, as the manual admits. So random faults leave that window out.
 */
final class FenceBreak {
    private static final long CHECK_EVERY = 250 * World.MS;

    private final SimCity city;
    private final World world;

    /** The operator can see it. */
    boolean shown;

    /** The agents run, and PostgreSQL was started without the launcher. */
    boolean withoutLauncher;

    private boolean inEffect;
    private boolean asked;
    private OptionalLong confirmed = OptionalLong.empty();

    FenceBreak(SimCity city, World world) {
        this.city = city;
        this.world = world;
    }

    /** Whether the primary still stops, although the configuration says otherwise. */
    boolean pending() {
        return shown && !inEffect && !onlyTheLauncher();
    }

    /** Patroni still stops its primary then. */
    private boolean onlyTheLauncher() {
        return withoutLauncher && city.cloudNativePg.isEmpty();
    }

    boolean launcherIsOut() {
        return inEffect && (withoutLauncher || city.cloudNativePg.isPresent());
    }

    boolean inEffect() {
        return inEffect;
    }

    Optional<Runnable> breaks() {
        if (shown || city.estate.witness.accepting().stream().noneMatch(member -> member.city == city)) {
            return Optional.empty();
        }
        boolean pause = world.chance(0.7);
        if (city.estate.scenario.engine() == SimEngine.PATRONI) {
            return Optional.of(breaksBesideAgents(pause, world.chance(0.4)));
        }
        show(true, pause, !pause);
        awaitRecord(world.now());
        return Optional.of(() -> show(false, false, false));
    }

    /** Patroni's settings take effect at once, because the launcher doesn't depend on them. */
    Runnable breaksBesideAgents(boolean pause, boolean takesLauncherOut) {
        withoutLauncher = takesLauncherOut;
        show(true, pause && !withoutLauncher, !pause && !withoutLauncher);
        if (withoutLauncher) {
            awaitRecord(world.now());
        } else {
            inEffect = true;
        }
        return () -> {
            withoutLauncher = false;
            show(false, false, false);
        };
    }

    private void show(boolean broken, boolean paused, boolean failsafe) {
        shown = broken;
        inEffect = false;
        Config c = city.kube.config;
        if (city.cloudNativePg.isEmpty()) {
            city.kube.config =
                    new Config(c.ttl(), c.loopWait(), c.retryTimeout(), paused, failsafe, c.follows(), c.awaited());
        }
        city.members.forEach(Member::changed);
        city.members.forEach(member -> member.agent.ifPresent(SimAgent::notice));
    }

    /** Both replicas of the operator renew by polls that may be a permit old. */
    private void awaitRecord(long since) {
        boolean recorded = city.estate
                        .witness
                        .record()
                        .filter(last -> last.city().equals(city.city) && !last.fenceWorks())
                        .isPresent()
                && city.kube.permit() instanceof Permit.Primary permit
                && !permit.endedAt(World.BEGAN.plusNanos(world.now()));
        if (!shown || inEffect) {
            return;
        }
        inEffect = recorded
                && world.now() - since >= city.estate.scenario.timing().permit().toNanos();
        if (!inEffect) {
            world.after(CHECK_EVERY, () -> awaitRecord(since));
        }
    }

    /** This city's operator asks for a confirmation. A human stops the old primary's city, and then gives it here. */
    void asks(EpochRecord last) {
        if (!asked) {
            asked = true;
            world.after(world.between(2 * World.S, 20 * World.S), () -> confirm(last));
        }
    }

    private void confirm(EpochRecord last) {
        asked = false;
        SimEstate estate = city.estate;
        if (estate.witness.holder().isEmpty()) {
            world.trace(() -> "a human stops %s, and confirms that in %s".formatted(last.city(), city.name));
            estate.cities.get(estate.names.indexOf(last.city())).fence.stopsByHand();
            confirmed = OptionalLong.of(last.epoch());
        }
    }

    /** Without an agent, CloudNativePG would start the primary again. */
    private void stopsByHand() {
        inEffect &= city.cloudNativePg.isEmpty();
        city.members.forEach(Member::kill);
    }

    Estate confirming(Estate policy) {
        return confirmed.equals(policy.confirmedStopped()) ? policy : Altered.confirming(policy, confirmed);
    }
}
