package dev.siaga.estate;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The members at whose address another Patroni has answered. A Pod's status can name an address that another Pod has
 * by now, for example just after their Node has started again.
 */
public final class Strangers {
    private final Set<String> members = ConcurrentHashMap.newKeySet();
    private final AtomicLong met = new AtomicLong();

    /** A Patroni has answered at a member's address. Silence changes nothing: the other one may only be slow. */
    public void answered(String member, boolean itself) {
        if (itself) {
            members.remove(member);
        } else if (members.add(member)) {
            met.incrementAndGet();
        }
    }

    /** How many were met so far. */
    public long met() {
        return met.get();
    }

    /** Whether what is sent to this member may reach another one. */
    public boolean at(String member) {
        return members.contains(member);
    }
}
