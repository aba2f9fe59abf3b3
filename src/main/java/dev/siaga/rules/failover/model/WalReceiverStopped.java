package dev.siaga.rules.failover.model;

import java.util.Set;

/**
 * What a city says once it certainly receives nothing more from the holder of an epoch. From then on the holder can't have a commit acknowledged by its receipt, wherever
 * it is and whatever its clock says.
 *
 * @param suspicion which one of the epoch it answers
 * @param has the members whose whole log the one has that this city would promote, itself among them
 * @param whole it was the holder, and has all that it ever had
 */
public record WalReceiverStopped(long epoch, int suspicion, Set<String> has, boolean whole) {
    public WalReceiverStopped {
        has = Set.copyOf(has);
    }

    public boolean answers(EpochRecord record) {
        return epoch == record.epoch() && suspicion == record.syncStandbys().suspicions();
    }
}
