package dev.siaga.rules.failover.model;

/** What is done while a decision waits. The decision names it, so that a pause and a dry run can forbid it. */
public enum WaitOrder {
    /** Has the engine label a primary that clients don't find yet. */
    PUBLISH_PRIMARY,
    /** Takes the leader lock from any member but the one that the permit names. */
    RELEASE_LEADER_LOCK,
    /** Makes the engine's loop run until the synchronous standbys of a switchover are in effect. */
    CONFIRM_SYNC_STANDBYS,
    /** Stops the standby leader from connecting to a lost primary, which would delay its promotion. */
    DISCONNECT,
    /** Reports to the quorum what this city's old primary had. */
    REPORT_LOSS;

    /** Whether it changes the database or its engine. */
    public boolean changesDatabase() {
        return this != PUBLISH_PRIMARY && this != REPORT_LOSS;
    }
}
