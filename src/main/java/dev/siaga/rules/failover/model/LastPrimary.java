package dev.siaga.rules.failover.model;

/**
 * The member that was last seen as primary under a permit, and its timeline then.
 *
 * @param toldToStandBy the configuration already said so when it was seen last, as primary or without a running database: nothing that Patroni began before can promote it any more
 */
public record LastPrimary(String member, long timeline, boolean toldToStandBy) {
    public LastPrimary(String member, long timeline) {
        this(member, timeline, false);
    }

    /** Whether a promotion lies between an earlier primary and this one. Timeline 0 is unknown. */
    public boolean replaces(LastPrimary earlier) {
        return !member.equals(earlier.member) || earlier.timeline > 0 && timeline > earlier.timeline;
    }

    /** Whether this is the same member with all the WAL that it had: no other primary's timeline fits between the two. */
    public boolean continues(LastPrimary earlier) {
        return member.equals(earlier.member) && timeline >= earlier.timeline && timeline <= earlier.timeline + 1;
    }

    /** While it is down it tells no timeline. */
    public LastPrimary down(boolean told) {
        return new LastPrimary(member, timeline, told);
    }
}
