package dev.siaga.adapter.patroni;

import dev.siaga.rules.failover.model.Member;
import java.util.Optional;

/** Members as Patroni reports them. */
public final class Reported {
    private Reported() {}

    public static Member.Stopped stopped(String name, String state, Optional<Member.Role> role) {
        return PatroniTraits.stopped(name, state, role, false);
    }
}
