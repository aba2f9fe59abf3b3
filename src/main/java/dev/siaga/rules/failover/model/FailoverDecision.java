package dev.siaga.rules.failover.model;

import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What one city does next. Every act is idempotent and names the epoch it acts under; the actor rechecks that epoch at the quorum before
 * an act that could make a second writer.
 */
public sealed interface FailoverDecision {
    Reason reason();

    /** A sentence for a human: what happened, why, and what comes next. */
    String message();

    /** What users read in the status, in logs and Events: it stays when a class here gets another name. */
    default String action() {
        return switch (this) {
            case Hold _ -> "Hold";
            case AwaitFence _ -> "AwaitFence";
            case AcquireEpoch _ -> "Contend";
            case Promote _ -> "Promote";
            case Serve _ -> "Serve";
            case CloseWrites _ -> "CloseWrites";
            case OpenWrites _ -> "OpenWrites";
            case Demote _ -> "Demote";
            case RecordSwitchoverId _ -> "Note";
            case AbortSwitchover _ -> "CallOff";
            case StepDown _ -> "StepDown";
            case DeleteUnfencedPods _ -> "Expel";
            case Release _ -> "Release";
            case RecordStopped _ -> "RecordStopped";
            case Follow _ -> "Follow";
            case Reclone _ -> "Reclone";
            case MarkStandby _ -> "MarkStandby";
            case BootstrapStandby _ -> "CloneAnew";
            case SetSyncStandbyNames _ -> "AwaitReceipts";
            case RecordSyncStandbys _ -> "WriteReceipts";
            case RecordCities _ -> "RecordCities";
            case StopReceiving _ -> "StopReceiving";
            case ReportFinalLsn _ -> "TellSeal";
            case ChooseStandbyLeader _ -> "NameLeader";
            case Reinitialize _ -> "Reinitialize";
            case Restart _ -> "Restart";
            case AwaitDiscard _ -> "AwaitDiscard";
            case AllowRewind _ -> "AllowRewind";
        };
    }

    /** Wait, for a named reason. Only the orders are carried out meanwhile. */
    record Hold(Reason reason, String message, List<WaitOrder> orders) implements FailoverDecision {
        public Hold {
            orders = List.copyOf(orders);
        }

        public Hold(Reason reason, String message, WaitOrder... orders) {
            this(reason, message, List.of(orders));
        }
    }

    /** Wait until the last holder has certainly stopped accepting writes. */
    record AwaitFence(Duration remaining, Reason reason, String message, List<WaitOrder> orders)
            implements FailoverDecision {
        public AwaitFence {
            orders = List.copyOf(orders);
        }
    }

    /** Try to win this epoch: one transaction at the quorum. */
    record AcquireEpoch(long epoch, Reason reason, String message) implements FailoverDecision {}

    /** The epoch is won: write the permit, then let Patroni leave standby. */
    record Promote(long epoch, Reason reason, String message) implements FailoverDecision {}

    /** This city is primary and all is well. */
    record Serve(long epoch, Reason reason, String message) implements FailoverDecision {}

    /** All services of this city are down: let its database refuse writes. */
    record CloseWrites(long epoch, Reason reason, String message) implements FailoverDecision {}

    /** Take back what closed this city's database for writes. */
    record OpenWrites(Reason reason, String message) implements FailoverDecision {}

    /** Write down the successor of a planned move, then let Patroni demote cleanly and stand by for it. */
    record Demote(long epoch, City to, Estate.Upstream upstream, String id, Reason reason, String message)
            implements FailoverDecision {}

    /** A request for what already is, or one that was undone: its id is noted, so that it moves nothing after a later failover. */
    record RecordSwitchoverId(long epoch, City to, String id, Reason reason, String message)
            implements FailoverDecision {}

    /** Give a planned move up: the successor is forgotten and Patroni leaves standby again. */
    record AbortSwitchover(long epoch, Reason reason, String message) implements FailoverDecision {}

    /** Rewrite the permit as ended: Patroni demotes itself. */
    record StepDown(long epoch, Reason reason, String message) implements FailoverDecision {}

    /**
     * The permit has ended and these members don't answer: have their Pods removed, since one that is frozen would write when it wakes. What was
     * started later under the same name stays.
     */
    record DeleteUnfencedPods(List<String> members, Instant startedBefore, Reason reason, String message)
            implements FailoverDecision {}

    /** Give the key back, and say so where this city is certainly fenced under the epoch. */
    record Release(long epoch, Reason reason, String message) implements FailoverDecision {
        /**
         * Whether it waits for the proof of the fence. A city that may not hold primacy has none to wait for; nor has one that a quorum which was set
         * back names as the holder of an old epoch, for it may be primary, and only the holder of the last epoch goes on.
         */
        public boolean fenced() {
            return reason == Reason.PERMIT_ENDED || reason == Reason.SWITCHING;
        }
    }

    /** Records at the quorum that a human has confirmed the stop of this epoch's primary. */
    record RecordStopped(long epoch, Reason reason, String message) implements FailoverDecision {}

    /** Make Patroni a standby cluster of the holder, with its slot there or without; an old primary writes down before that what only it has. */
    record Follow(
            City city,
            Estate.Upstream upstream,
            Optional<String> slot,
            long epoch,
            Optional<Divergence> divergence,
            Reason reason,
            String message)
            implements FailoverDecision {}

    /** Have the members and the data that are older than an instant made anew, from the holder of the epoch; an old primary tells first what only it has. */
    record Reclone(long epoch, Instant olderThan, Optional<Divergence> divergence, Reason reason, String message)
            implements FailoverDecision {}

    /** Every member is in recovery behind the holder: let the permit say standby. */
    record MarkStandby(long epoch, Reason reason, String message) implements FailoverDecision {}

    /** Let the first member of a city without any data clone the holder. */
    record BootstrapStandby(long epoch, Reason reason, String message) implements FailoverDecision {}

    /** Let this city's commits wait for these members, in PostgreSQL's words, whenever it is primary; or for nobody. */
    record SetSyncStandbyNames(Optional<String> names, Reason reason, String message) implements FailoverDecision {}

    /** Write down who has an epoch's commits, or that its holder is suspected. */
    record RecordSyncStandbys(long epoch, SyncStandbySet syncStandbys, Reason reason, String message)
            implements FailoverDecision {}

    /** Put other cities in force, with what is still known of who has the commits. */
    record RecordCities(long epoch, Places places, SyncStandbySet syncStandbys, Reason reason, String message)
            implements FailoverDecision {}

    /** Have this standby city's Patroni follow nobody; where a failover counts on that, be sure of it. */
    record StopReceiving(long epoch, Reason reason, String message) implements FailoverDecision {}

    /** Say at the quorum, at once, that this city receives nothing, and what it has; or take that back, where it abstains. */
    record ReportFinalLsn(long epoch, Reason reason, String message) implements FailoverDecision {}

    /** Have this member lead a standby city in which Patroni has chosen nobody. */
    record ChooseStandbyLeader(String member, Reason reason, String message) implements FailoverDecision {}

    /** Have Patroni clone this member again from its city. */
    record Reinitialize(String member, Reason reason, String message) implements FailoverDecision {}

    /** Have Patroni restart the database of this replica. */
    record Restart(String member, Reason reason, String message) implements FailoverDecision {}

    /**
     * A decision that destroys data waits at the {@code DiscardGate}.
     *
     * @param copies whether the copies are to be made now
     */
    record AwaitDiscard(FailoverDecision held, Discard discard, boolean copies, Reason reason, String message)
            implements FailoverDecision {
        public boolean needsHuman() {
            return reason == Reason.AWAITING_APPROVAL || reason == Reason.DISCARD_REFUSED;
        }
    }

    /** Let this member's guard go on with a rewind, though it can't copy the WAL. */
    record AllowRewind(String member, String id, Reason reason, String message) implements FailoverDecision {}

    /** True when the act changes the quorum or the permit, so that the next decision can be made at once from a new look. */
    default boolean readsAnew() {
        return switch (this) {
            case AcquireEpoch _,
                    Release _,
                    RecordStopped _,
                    MarkStandby _,
                    RecordSwitchoverId _,
                    RecordSyncStandbys _,
                    RecordCities _,
                    ReportFinalLsn _ -> true;
            case Hold _,
                    AwaitFence _,
                    Promote _,
                    Serve _,
                    CloseWrites _,
                    OpenWrites _,
                    StepDown _,
                    DeleteUnfencedPods _ -> false;
            case Demote _,
                    AbortSwitchover _,
                    Follow _,
                    Reclone _,
                    BootstrapStandby _,
                    SetSyncStandbyNames _,
                    StopReceiving _,
                    ChooseStandbyLeader _,
                    Reinitialize _,
                    Restart _ -> false;
            case AwaitDiscard _, AllowRewind _ -> false;
        };
    }

    /**
     * Whether the next decision is made at once. Some acts take effect only if the quorum, or the permit, is still as it was read, and this city's own renewals change
     * both every other second: so one that failed is decided anew, once.
     *
     * @param done whether the act took effect
     * @param raced whether the one before had failed
     */
    default boolean goesOn(boolean done, boolean raced) {
        return done
                ? readsAnew() || this instanceof StopReceiving
                : !raced && (readsAnew() || this instanceof Promote || this instanceof Demote);
    }

    /** True when only another city can take the next step. */
    default boolean awaitsAnother() {
        return this instanceof StopReceiving
                || looksElsewhere()
                || this instanceof Hold && (reason() == Reason.CATCHING_UP || reason() == Reason.SWITCHING);
    }

    /** True while only other cities can take the next step: this one's members needn't be asked more often than at rest. */
    default boolean looksElsewhere() {
        return this instanceof Hold
                && (reason() == Reason.AWAITING_NEW_PRIMARY
                        || reason() == Reason.YIELDING
                        || reason() == Reason.HOLDER_SUSPECTED);
    }

    /** The act that waits at the gate for data, or else this one. */
    default FailoverDecision intended() {
        return this instanceof AwaitDiscard waiting ? waiting.held() : this;
    }

    /** True when nothing is under way: the city serves, or follows. */
    default boolean settled() {
        return this instanceof Serve || this instanceof Hold hold && hold.reason() == Reason.FOLLOWING;
    }
}
