package dev.siaga.rules.failover;

import java.util.Optional;

/** Members in the words of the tests. */
final class Members {
    private Members() {}

    static Member member(String name, Member.Role role, long position, boolean promotable) {
        return member(name, role, position, promotable, Followers.UNKNOWN);
    }

    /** One that others stream from. */
    static Member feeding(String name, Member.Role role, Followers followers) {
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
