package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalSwitchoverTest {
    @ParameterizedTest
    @CsvSource({"c, 100, c", ", 100, b", "c, 101, a", "gone, 100, a"})
    void the_member_that_patroni_would_promote_leads_unless_the_old_primary_has_more(
            String candidate, long ofOldPrimary, String leader) {
        List<Member> members = new LocalSwitchover(Optional.of("a"), Optional.ofNullable(candidate))
                .applyTo(List.of(replica("a", ofOldPrimary), replica("b", 100), replica("c", 100)));

        assertEquals(
                Optional.of(leader),
                new Observation.Observed(Instant.EPOCH, members, Optional.empty(), Duration.ZERO)
                        .leader(Optional.of("a")));
    }

    private static Member replica(String name, long position) {
        return new Member.Running(
                name,
                "10.0.0.1",
                Member.Role.REPLICA,
                1,
                new Lsn(position),
                false,
                Optional.of("1"),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
    }
}
