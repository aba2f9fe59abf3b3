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

    /** While it is down it tells no timeline. */
    public LastPrimary down(boolean told) {
        return new LastPrimary(member, timeline, told);
    }
}
