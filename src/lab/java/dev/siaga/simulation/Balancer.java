package dev.siaga.simulation;

import dev.siaga.simulation.Postgres.Source;
import dev.siaga.simulation.Postgres.State;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The load balancer through which other cities stream from one. While it is late it leads to a member in recovery, and
 * a stream that begins then stays there until it breaks.
 */
final class Balancer {
    private record Stream(Postgres from, int postmaster) {
        /** It ends with the postmaster that it comes from. */
        boolean lasts() {
            return from.postmasters == postmaster && Replication.sends(from);
        }
    }

    /** No connection from another city arrives. */
    boolean down;

    private final SimCity city;
    private final Map<Postgres, Stream> astray = new HashMap<>();
    private final Set<Postgres> everFed = new HashSet<>();
    private Optional<Postgres> wrong = Optional.empty();

    Balancer(SimCity city) {
        this.city = city;
    }

    /** Streams of other cities may break meanwhile. Answers what makes it lead to the right member again. */
    Runnable leadsTo(Member member) {
        wrong = Optional.of(member.database);
        for (Member other : city.estate.members) {
            if (other.database.source.equals(new Source.Remote(city.index)) && city.estate.world.chance(0.7)) {
                other.database.streaming = false;
            }
        }
        return () -> wrong = Optional.empty();
    }

    /** Where this standby of another city is, or would come out if it connected now; empty if that is the city's leader. */
    Optional<Postgres> detour(Postgres standby) {
        Stream stream = astray.get(standby);
        if (standby.streaming && stream == null) {
            return Optional.empty();
        }
        if (standby.streaming && stream.lasts()) {
            return Optional.of(stream.from());
        }
        return wrong.filter(member -> member.state == State.RECOVERY && Replication.sends(member));
    }

    /** The standby streams from now on, or goes on with that. */
    void connects(Postgres standby) {
        detour(standby)
                .ifPresentOrElse(
                        from -> {
                            astray.put(standby, new Stream(from, from.postmasters));
                            everFed.add(from);
                        },
                        () -> astray.remove(standby));
    }

    boolean everLedTo(Postgres database) {
        return everFed.contains(database);
    }
}
