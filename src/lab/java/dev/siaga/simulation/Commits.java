package dev.siaga.simulation;

import dev.siaga.adapter.patroni.Replication;
import dev.siaga.simulation.Postgres.Source;
import dev.siaga.simulation.Postgres.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The writes of one primary that nobody was told of yet: each waits until as many of the named members have it as its configuration wants. */
final class Commits {
    private static final Pattern NAMES = Pattern.compile("ANY (\\d+) \\((.*)\\)");

    /** A poll can be this old when its result is recorded: docs/replication.md states the same window. */
    private static final long POLL_TO_RECORD = 3 * World.S;

    private record Write(long lsn, int client) {}

    private final Postgres database;
    private final Queue<Write> waiting = new ArrayDeque<>();
    private Optional<String> told = Optional.empty();
    private List<String> names = List.of();
    private int needed;

    /** {@code ALTER SYSTEM} has emptied the names: PostgreSQL shows every standby as asynchronous. */
    boolean switchedOff;

    /**
     * Whether commits really don't wait for that. Until the quorum's record says so, a failover may lose them, as the manual
     * admits. So random faults leave that window out.
     */
    boolean released;

    private long releasedAt = -POLL_TO_RECORD;

    Commits(Postgres database) {
        this.database = database;
    }

    /** What PostgreSQL reads when its Patroni has come to the end of a loop. */
    void await(Optional<String> text) {
        if (!text.equals(told)) {
            told = text;
            Matcher matcher = NAMES.matcher(text.orElse("ANY 0 ()"));
            if (!matcher.matches()) {
                throw new IllegalArgumentException(text.toString());
            }
            boolean fewer = database.member.estate.mutant.is(Mutant.ONE_RECEIPT_TOO_FEW);
            needed = Math.max(0, Integer.parseInt(matcher.group(1)) - (fewer ? 1 : 0));
            names = List.of(matcher.group(2).replace("\"", "").split(", "));
        }
    }

    /** As {@code SHOW synchronous_standby_names} answers. */
    String inEffect() {
        return switchedOff && !database.member.estate.mutant.is(Mutant.CONFIGURATION_BELIEVED) ? "" : told.orElse("");
    }

    /** Whether a commit is acknowledged by nobody else's receipt. */
    boolean alone() {
        return needed == 0 || switchedOff && released;
    }

    void written(long lsn, int client) {
        if (released) {
            release();
        }
        if (alone()) {
            acknowledge(new Write(lsn, client));
        } else {
            waiting.add(new Write(lsn, client));
        }
    }

    /** Whoever was waiting is told nothing. */
    void drop() {
        released = false;
        waiting.clear();
    }

    /** The first record that commits wait may come from a poll before they were switched off. That is the same window. */
    private void release() {
        Witness witness = database.member.estate.witness;
        long now = database.member.estate.world.now();
        if (!released
                && switchedOff
                && !witness.relied
                && witness.holder()
                        .filter(h -> h.city().equals(database.member.city.city))
                        .isPresent()) {
            released = true;
            releasedAt = now;
        } else if (witness.relied && now - releasedAt < POLL_TO_RECORD) {
            released = false;
        }
    }

    /**
     * A standby with diverged WAL connects, and reports the end of its own. The manual admits that for a standby which
     * had this address before the promotion, and for an estate that doesn't count as synchronous.
     */
    void claimed(Postgres standby) {
        SimEstate estate = database.member.estate;
        if (database.accepting()
                && standby.turnedAt > database.stateSince
                && estate.witness.relied
                && !alone()
                && counts(standby.member)
                && !waiting.isEmpty()
                && waiting.element().lsn() <= standby.log.lsn()
                && has(waiting.element().lsn()) == needed - 1) {
            estate.witness.violated("I4: %s at %s confirms the commit at %d of %s, and doesn't have it"
                    .formatted(
                            standby.member.name, standby.log, waiting.element().lsn(), database.member.name));
        }
    }

    void received() {
        release();
        while (!waiting.isEmpty()
                && database.accepting()
                && (alone() || has(waiting.element().lsn()) >= needed)) {
            acknowledge(waiting.remove());
        }
    }

    private long has(long lsn) {
        return receivers().stream()
                .filter(m -> names.contains(m.streamsAs))
                .filter(m -> m.database.log.timeline() == database.log.timeline() && m.database.log.lsn() >= lsn)
                .count();
    }

    private List<Member> receivers() {
        List<Member> all = new ArrayList<>();
        for (Member member : database.member.estate.members) {
            if (member.database != database && database.member.estate.replication.receives(member.database, database)) {
                all.add(member);
            }
        }
        return all;
    }

    private void acknowledge(Write write) {
        SimEstate estate = database.member.estate;
        if (estate.network.open(database.member.city.index, write.client())) {
            estate.witness.acknowledged(database, alone());
            database.log
                    .timeline()
                    .acknowledged(
                            write.lsn(),
                            estate.world.now(),
                            estate.witness.relied
                                    || !alone() && estate.scenario.commits().synchronous());
            estate.lastWrite = estate.world.now();
        }
    }

    private boolean counts(Member receiver) {
        boolean shown = switchedOff && !database.member.estate.mutant.is(Mutant.CONFIGURATION_BELIEVED);
        return database.state == State.PRIMARY && names.contains(receiver.streamsAs) && !shown;
    }

    /** As Patroni tells who streams from its member. */
    List<Replication> followers() {
        if (database.state != State.PRIMARY
                && !(database.source instanceof Source.Remote)
                && database.source != Postgres.NOWHERE
                && !database.member.city.balancer.everLedTo(database)) {
            return List.of();
        }
        return receivers().stream()
                .filter(m -> m.streamsAs.equals(m.name) || !database.member.estate.mutant.is(Mutant.NAMESAKE_UNSEEN))
                .map(m -> new Replication(
                        m.streamsAs, "replicator", m.address, Replication.STREAMING, counts(m) ? "quorum" : "async"))
                .toList();
    }
}
