package dev.siaga.simulation;

import dev.siaga.simulation.Postgres.Source;
import dev.siaga.simulation.Postgres.State;
import dev.siaga.simulation.SimKube.View;
import dev.siaga.simulation.Timeline.End;
import java.util.Optional;

/** Whom Patroni lets take a lock that nobody has: the member that was named, or one that no other is ahead of. */
record LeaderRace(Member member) {
    boolean won(View view) {
        String named = member.city.kube.candidate;
        return named.isEmpty() || member.city.named(named).filter(this::answers).isEmpty()
                ? ahead(view)
                : named.equals(member.name);
    }

    private boolean answers(Member other) {
        return other == member || other.answering() && other.database.state == State.RECOVERY;
    }

    /** Asks the other members; one that is frozen costs the time of a request. */
    private boolean ahead(View view) {
        World world = member.estate.world;
        Postgres own = member.database;
        boolean first = true;
        for (Member other : member.city.members) {
            if (other == member) {
                continue;
            }
            world.running.sleep(
                    other.answering() ? world.between(World.MS, 10 * World.MS) : other.up() ? 2 * World.S : World.MS);
            End theirs = other.database.log;
            if (other.answering() && other.database.state == State.RECOVERY && theirs != null) {
                first &= !(view.config().standby() && overtakes(other))
                        && (theirs.timeline().number < own.log.timeline().number
                                || theirs.timeline().number == own.log.timeline().number
                                        && theirs.lsn() <= own.log.lsn());
            }
        }
        return first;
    }

    /** A member reads its own position first. Where both stream from a busy primary, the other one's has moved on when it answers. */
    private boolean overtakes(Member other) {
        return member.estate.busy && streams(member.database) && streams(other.database);
    }

    private static boolean streams(Postgres database) {
        return database.streaming && database.source instanceof Source.Remote;
    }

    /** A leader gives the lock up when it has tried to start its spoilt database, or has stopped it for another member. */
    boolean resigns(View view) {
        Optional<Runnable> next = member.patroni.afterHandOver;
        boolean failed = (member.database.spoilt && member.patroni.noticedCrash || next.isPresent())
                && member.database.state == State.DOWN;
        if (failed) {
            SimKube kube = member.city.kube;
            kube.patronis(
                    () -> kube.write(
                            new SimKube.Lock("", World.BEGAN, 0), view.lock().version()),
                    World.S);
            member.patroni.afterHandOver = Optional.empty();
            next.ifPresent(then -> member.estate.world.after(0, then));
        }
        return failed;
    }
}
