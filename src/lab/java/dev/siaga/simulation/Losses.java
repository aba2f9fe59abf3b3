package dev.siaga.simulation;

import dev.siaga.adapter.etcd.Txn;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.RpoBudget;
import dev.siaga.simulation.Timeline.End;
import dev.siaga.simulation.Witness.Win;

/** What each move of the primary lost of the writes that somebody was told of, and whether it may have. */
final class Losses {
    /** How old the look at a city may be by which it is chosen. */
    private static final long LOOK = 5 * World.S;

    /** An operator that has crashed is back within this time. */
    private static final long AFTEREFFECT = 45 * World.S;

    private final SimEstate estate;
    private final Tolls tolls = new Tolls();
    private int hindrances;
    private long hinderedUntil;
    int writes;

    Losses(SimEstate estate) {
        this.estate = estate;
    }

    /** A fault begins. Answers what to call when it is over. */
    Runnable struck(Fault fault) {
        if (Fault.LEAVE_THE_RPO.contains(fault)) {
            return Breakage.NOTHING;
        }
        hindrances++;
        return () -> {
            hindrances--;
            hinderedUntil = estate.world.now() + AFTEREFFECT;
        };
    }

    /** The whole loss by the clients' times, unless a second fault kept the old primary's operator from limiting it. */
    private void judgeAgainstRpo(Member member, Timeline current, long common) {
        RpoBudget budget = RpoBudget.of(estate.scenario.timing());
        long oldest = current.oldestBeyond(common);
        long lost = current.lastAcknowledged() - oldest;
        if (estate.scenario.onRpoBreach() == Estate.OnRpoBreach.HOLD
                && hindrances == 0
                && hinderedUntil < oldest
                && estate.slowness == 0
                && lost > budget.needed().orElse(budget.rpo()).toNanos()) {
            estate.witness.violated("I4: the move to %s lost %.1f s of acknowledged writes, more than the RPO"
                    .formatted(member.city.name, lost / 1e9));
        }
    }

    void applied(Txn txn) {
        tolls.applied(txn);
        tolls.untruth().ifPresent(estate.witness::violated);
    }

    /** I4, when another member is promoted than the one that wrote {@code current}, under the epoch {@code before}. */
    void judge(Member member, End from, Win win, Timeline current, long before) {
        long common = current == from.timeline()
                ? from.lsn()
                : from.commonWith(new End(current, Long.MAX_VALUE)).timeline() == current
                        ? from.commonWith(new End(current, Long.MAX_VALUE)).lsn()
                        : current.begunAt;
        tolls.promotedFrom(from);
        int lost = current.acknowledgedBeyond(common);
        if (lost > 0) {
            // The first epoch adopts a primary that was promoted under none.
            tolls.lost(new Tolls.Lost(Math.max(1, before), win.epoch(), current, common, member.name));
            tolls.untruth().ifPresent(estate.witness::violated);
        }
        if (before == win.epoch() || lost == 0) {
            return;
        }
        writes += lost;
        if (current.keptBeyond(common) && estate.scenario.onRpoBreach() == Estate.OnRpoBreach.HOLD) {
            estate.witness.violated("I4: the move to %s lost a write that was acknowledged once other cities had it"
                    .formatted(member.city.name));
        }
        estate.world.trace(
                () -> lost + " acknowledged writes of timeline " + current.number + " beyond " + common + " are lost");
        if (win.planned()) {
            estate.witness.violated(
                    "I4: the planned move to %s lost %d acknowledged writes".formatted(member.city.name, lost));
        }
        // Where the member that had it has died or frozen since the look, its city's Patroni knows no better one.
        if (win.record() != null
                && !win.leader().equals(member.name)
                && from.lsn() < win.record().position().bytes()
                && member.city.members.stream()
                        .anyMatch(m -> m.answering()
                                && m.standingBySince(win.at() - LOOK)
                                && m.database.log.lsn()
                                        >= win.record().position().bytes())) {
            estate.witness.violated("I4: %s is promoted at %s, before the position %s with which %s was chosen"
                    .formatted(member.name, from, win.record().position().bytes(), win.city()));
        }
        judgeAgainstRpo(member, current, common);
        long allowed = win.bearable() - estate.scenario.timing().permit().toNanos();
        if (estate.scenario.onRpoBreach() == Estate.OnRpoBreach.HOLD && current.oldestBeyond(common) < allowed) {
            estate.witness.violated(
                    "I4: the move to %s lost a write acknowledged %.1f s before the last that the RPO allows to lose"
                            .formatted(member.city.name, (win.bearable() - current.oldestBeyond(common)) / 1e9));
        }
    }
}
