package dev.siaga.simulation;

import dev.siaga.rules.failover.Estate;
import dev.siaga.rules.failover.Evidence;
import dev.siaga.rules.failover.Quorum;
import dev.siaga.rules.failover.Snapshot;
import dev.siaga.rules.failover.Stall;
import dev.siaga.rules.failover.Starts;
import dev.siaga.rules.failover.Streams;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Map;

/** A snapshot in which some parts are replaced, and all others stay. */
public final class Altered {
    private final Snapshot first;
    private City self;
    private Estate estate;
    private Quorum quorum;
    private Evidence evidence;
    private Streams streams;
    private Starts starts;

    public Altered(Snapshot first) {
        this.first = first;
        self = first.self();
        estate = first.estate();
        quorum = first.quorum();
        evidence = first.evidence();
        streams = first.streams();
        starts = first.starts();
    }

    public Altered seenFrom(City city) {
        self = city;
        return this;
    }

    public Altered with(Estate other) {
        estate = other;
        return this;
    }

    public Altered with(Estate.Commits commits) {
        return with(estate.upstreams(), commits);
    }

    public Altered knowing(Map<City, Estate.Upstream> upstreams) {
        return with(upstreams, estate.commits());
    }

    private Altered with(Map<City, Estate.Upstream> upstreams, Estate.Commits commits) {
        return with(new Estate(
                estate.cities(),
                estate.preferred(),
                estate.timing(),
                estate.recoveryPointBytes(),
                estate.onRpoBreach(),
                estate.paused(),
                estate.dryRun(),
                estate.failback(),
                estate.switchover(),
                upstreams,
                estate.onServicesDown(),
                estate.nearest(),
                commits));
    }

    public Altered with(Quorum other) {
        quorum = other;
        return this;
    }

    public Altered with(Evidence other) {
        evidence = other;
        return this;
    }

    public Altered with(Streams other) {
        streams = other;
        return this;
    }

    public Altered stalled(List<Stall> stalls) {
        return with(new Streams(
                streams.counted(),
                streams.fewerThanNeeded(),
                streams.lately(),
                streams.settled(),
                streams.named(),
                streams.holderLost(),
                streams.deaf(),
                streams.detours(),
                stalls));
    }

    public Altered with(Starts other) {
        starts = other;
        return this;
    }

    public Snapshot snapshot() {
        return new Snapshot(
                self,
                estate,
                first.now(),
                quorum,
                first.permit(),
                evidence,
                first.unsound(),
                first.highestEpoch(),
                first.lastHolder(),
                first.lastPrimary(),
                first.slot(),
                streams,
                starts);
    }
}
