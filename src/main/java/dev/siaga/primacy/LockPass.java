package dev.siaga.primacy;

import dev.siaga.city.PatroniNotes;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.rules.failover.Evidence;

/**
 * Frees Patroni's lock for the one member that may be primary. If a city goes on with another member than before, the
 * old one still has the lock. The API server doesn't let it renew that, and Patroni would wait for its {@code ttl}.
 */
record LockPass(PatroniNotes notes) {
    /**
     * Only while every member was seen in recovery, and the API server already refused the lock to all others: so
     * nobody writes, and nobody else will. Then a free lock is no more than one that has run out.
     */
    void advance(EstateRuntime estate) {
        if (estate.evidence() instanceof Evidence.Observed seen && seen.certainlyReadOnly() && seen.unpaused()) {
            estate.permitSight().onlyLeader(seen.at()).ifPresent(member -> notes.unlockFor(estate.local(), member));
        }
    }
}
