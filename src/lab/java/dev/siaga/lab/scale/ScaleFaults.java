package dev.siaga.lab.scale;

import static dev.siaga.lab.scale.Seconds.of;

import dev.siaga.lab.Progress;
import dev.siaga.lab.estate.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What happens to all estates at once. It must cost none its permit. */
record ScaleFaults(ScaleCity city, PermitWatch permits, Progress progress) {
    /** The longest that the quorum needs to choose another leader. */
    private static final Duration ELECTION = Duration.ofSeconds(4);

    /** After this silence the operator opens its watches again. */
    private static final Duration WATCHES_END = Duration.ofSeconds(20);

    /** The default of a FailoverPolicy. */
    private static final Duration RTO = Duration.ofMinutes(3);

    /** All estates have news at the same moment, twice. */
    Verdict election() throws InterruptedException {
        progress.say("the quorum is silent for %d s, as during an election".formatted(ELECTION.toSeconds()));
        var start = Instant.now();
        city.freezeQuorum(ELECTION);
        return survived("scale-election", start);
    }

    /** A fifth of the estates move to the next shard at once. */
    Verdict shardChange() throws InterruptedException {
        var start = Instant.now();
        var wanted = city.changeShards();
        progress.say("%d namespaces are labelled with another shard".formatted(wanted.size()));
        while (city.inShard(wanted) < wanted.size() && Instant.now().isBefore(start.plus(RTO))) {
            Thread.sleep(Duration.ofSeconds(1));
        }
        var took = Duration.between(start, Instant.now());
        var verdict = unnoticed("scale-shard-change", start);
        var moved = city.inShard(wanted);
        return verdict.expect(
                        "estates in their new shard", "moved", moved, "all " + wanted.size(), moved == wanted.size())
                .tell("until the last was there, s", "took_s", Seconds.seconds(took))
                .expect("highest epoch", "epoch", permits.highestEpoch(), "1", permits.highestEpoch() == 1);
    }

    /** All requests need new connections at once, and later all watches do. */
    Verdict lostApiServer() throws InterruptedException {
        progress.say("the operator's API server loses power, and another one answers");
        var start = Instant.now();
        try (var dead = city.loseApiServer()) {
            Thread.sleep(WATCHES_END);
            return unnoticed("scale-lost-api-server", start).tell("connections that died", "connections", dead.count());
        }
    }

    /** The new operator knows nothing, and needs most of the processors to learn it. */
    Verdict upgrade(List<String> options) throws IOException, InterruptedException {
        progress.say("another operator starts, and the first one ends when that is ready");
        var start = Instant.now();
        city.operators().replaceDefault(options);
        progress.say("the first one has ended");
        return unnoticed("scale-upgrade", start);
    }

    /** All that had their primary there fail over at the same moment, and those that have it here must keep it. */
    Verdict lostCity() throws IOException, InterruptedException {
        int due = city.standby().size();
        progress.say("Bandung is lost, with %d primaries".formatted(due));
        int silenced = city.silenced();
        List<Duration> writable = new ArrayList<>();
        List<Duration> reported = new ArrayList<>();
        var before = city.meters().apiRequests();
        Instant start;
        try (var failovers = new FailoverWatch(city)) {
            start = Instant.now();
            city.loseBandung();
            while (Math.min(writable.size(), reported.size()) < due
                    && Instant.now().isBefore(start.plus(RTO))) {
                Thread.sleep(Duration.ofMillis(250));
                note(writable, failovers.writable(), start);
                note(reported, failovers.reported(), start);
            }
        }
        progress.say("requests to the API server meanwhile, for each failover: "
                + city.meters().apiRequests().told(before, due));
        return survived("scale-lost-city", start)
                .expect("stopped receiving before the loss", "false_alarms", silenced, "0", silenced == 0)
                .expect(
                        "writable again within the RTO",
                        "writable",
                        writable.size(),
                        "all " + due,
                        writable.size() == due)
                .tell("the first after, s", "first_s", of(writable, 0))
                .tell("half of them after, s", "median_s", of(writable, 0.5))
                .tell("the last after, s", "last_s", of(writable, 1))
                .expect(
                        "with an Incident within the RTO",
                        "incidents",
                        reported.size(),
                        "all " + due,
                        reported.size() == due)
                .tell("the first Incident after, s", "first_incident_s", of(reported, 0))
                .tell("the last Incident after, s", "last_incident_s", of(reported, 1));
    }

    private static void note(List<Duration> times, long soFar, Instant start) {
        while (times.size() < soFar) {
            times.add(Duration.between(start, Instant.now()));
        }
    }

    private Verdict unnoticed(String name, Instant start) throws InterruptedException {
        var verdict = survived(name, start);
        long alarms = city.alarms(start);
        return verdict.expect("estates whose level got worse", "false_alarms", alarms, "0", alarms == 0);
    }

    private Verdict survived(String name, Instant start) throws InterruptedException {
        Thread.sleep(ScaleBenchMain.LEASE.multipliedBy(2));
        var renewals = permits.since(start);
        var lost = permits.lostWith(renewals);
        return new Verdict(name)
                .tell("estates with a permit", "held", permits.guarded())
                .tell(
                        "between two renewals, at most, s",
                        "gap_max_s",
                        of(
                                renewals.stream()
                                        .map(PermitWatch.Renewal::gap)
                                        .sorted()
                                        .toList(),
                                1))
                .expect("permits that ended", "lost", lost, "0", lost == 0);
    }
}
