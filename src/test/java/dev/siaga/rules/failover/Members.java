package dev.siaga.rules.failover;

import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import java.util.Optional;

/** Members in the words of the tests. */
public final class Members {
    private Members() {}

    public static Member member(String name, Member.Role role, long position, boolean promotable) {
        return member(name, role, position, promotable, Followers.UNKNOWN);
    }

    /** One that others stream from. */
    public static Member feeding(String name, Member.Role role, Followers followers) {
        return member(name, role, 1000, true, followers);
    }

    private static Member member(
            String name, Member.Role role, long position, boolean promotable, Followers followers) {
        return new Member.Running(
                name,
                "10.0.0.1",
                role,
                1,
                new Lsn(position),
                true,
                Optional.of(Given.SYSTEM),
                Optional.empty(),
                promotable,
                followers);
    }
}
