package dev.siaga.estate;

import dev.siaga.api.v1alpha1.KeptCopy;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.WorkQueue;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.placement.Placement;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.watch.CityFindings;
import dev.siaga.rules.watch.Finding;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What this replica knows of one estate, for those who only read it. {@link EstateState} is the same with its setters. */
public interface EstateView {
    /** The own city, apart from its database. */
    interface Health {
        /** What this city tells the others of its users. */
        CityTraffic traffic();

        /** Where this city's members run. Empty until they were polled. */
        Optional<Placement> placement();

        /** Whether the services have as many instances as their users need. Empty if nothing is named that scales them. */
        Optional<Finding> scaled();

        /** Whether Siaga can pause the city's poolers. Empty if it names none. */
        Optional<Finding> poolers();

        /** Empty if the estate has no witness, or if that isn't known. */
        Optional<Boolean> witnessAnswers();

        /** Why the WAL archive doesn't fit this city's data, with the remedy. */
        Optional<String> archiveGap();
    }

    /** What the quorum said last. */
    interface LastRead {
        /** This part of a snapshot, which costs much less than all of it. */
        Quorum quorum(Timing timing);

        /** The primary's WAL positions, with the time at which each became known here. */
        PositionArrivals arrivals();
    }

    EstateKey key();

    City self();

    OperatorClock clock();

    Estate estate();

    /** The same with the cities that count in a failover. While spec.cities changes, they are the earlier ones. */
    default Estate inForce() {
        return reading()
                .epoch()
                .filter(last -> last.epoch() >= highestEpoch())
                .map(estate()::inForce)
                .orElseGet(this::estate);
    }

    /** With the members that the admission policy was bound to, whatever the CityCluster says since. */
    LocalCity local();

    /** What of the manifests isn't accepted, with the remedy. */
    Optional<String> refused();

    TrafficPlan plan();

    /** All of one poll, and nothing of the next. */
    Snapshot snapshot(Instant now);

    /** What this city would tell the others now. */
    Heartbeat report(Instant now);

    Observation observation();

    QuorumReading reading();

    Permit permit();

    long highestEpoch();

    /** The quorum's cluster ID for the status, given the one that it has. Without a known epoch, no quorum can have lost one. */
    Optional<String> quorumID(Optional<String> recorded);

    /** Why the fencing agents may not stop a primary of this city, with the remedy. */
    Optional<String> agentFault();

    /** Why a failover from this city would wait for its report or for a human, as far as its members are the cause. */
    Optional<String> unfenced();

    List<KeptCopy> keptCopies();

    /** Why the primary can't be asked by SQL whether its commits wait. */
    Optional<String> commitPollFailure();

    Health health();

    LastRead quorum();

    CityFindings findings();

    /** The level that was reported last. Before the first report, and in a replica that doesn't lead, that of the snapshot. */
    AlertLevel level(Snapshot seen);

    /** Why this city's fence or its promotion can't be relied on, with the remedy. */
    Optional<String> unsound();

    /** True while the operator has just started, and hasn't seen the quorum, the permit or the members yet. That is no fault to report. */
    boolean isStarting();

    /** True once no thread may touch the quorum or the permit of this estate any more. */
    boolean stopped();

    /** How long a request to the quorum may take: three must fit into a lease. */
    Duration patience();

    /** An estate that no city has adopted yet has no permit to lose, so it comes after the others. */
    WorkQueue.Priority priority();

    /** What a reader keeps for itself until the estate ends. */
    EstateMemory memory();
}
