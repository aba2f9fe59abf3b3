package dev.siaga.pooler;

import dev.siaga.estate.EstateState;
import dev.siaga.rules.failover.model.EpochRecord;

/** The last step of a switchover before the primary stops. */
public interface SwitchoverPause {
    /** Returns when the poolers of all cities hold back their clients, or when their time is up. It is safe to repeat. */
    void begin(EstateState estate, EpochRecord.Handover move);
}
