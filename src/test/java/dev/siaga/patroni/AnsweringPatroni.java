package dev.siaga.patroni;

import dev.siaga.adapter.patroni.GivenSettings;
import dev.siaga.adapter.patroni.MemberStatus;
import dev.siaga.adapter.patroni.PatroniAnswer;
import dev.siaga.adapter.patroni.PatroniAnswer.Answered;
import dev.siaga.adapter.patroni.PatroniAnswer.Unreachable;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.adapter.patroni.PatroniIdentity;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.adapter.patroni.Role;
import dev.siaga.adapter.patroni.StandbyCluster;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** What two members say of themselves: {@code a} leads, and {@code b} is its replica. */
final class AnsweringPatroni extends PatroniClient {
    long position = 100;
    boolean answers = true;
    String state = "running";
    /** Whether the databases themselves answer. */
    boolean open = true;

    Role leading = Role.PRIMARY;
    Optional<StandbyCluster> standby = Optional.empty();
    Duration ttl = Duration.ofSeconds(20);
    /** Where those stand that receive nothing. */
    final Map<String, Lsn> stuck = new HashMap<>();

    /** What Patroni says of how those are fed. */
    Optional<String> stuckAs = Optional.empty();

    boolean replayPaused;

    /** Who answers in a member's place. */
    final Map<String, PatroniIdentity> others = new HashMap<>();
    /** Each question, and whom. */
    final List<String> asked = Collections.synchronizedList(new ArrayList<>());

    private final TurnedClock clock;

    AnsweringPatroni(TurnedClock clock) {
        super(GivenSettings.ANY);
        this.clock = clock;
    }

    private <T> PatroniAnswer<T> answer(String question, PatroniMember member, T value) {
        String name = member.address().getHost();
        asked.add(question + " " + name);
        return name.equals("a") && !answers ? new Unreachable<>("timed out", true) : new Answered<>(value);
    }

    @Override
    public PatroniAnswer<MemberStatus> status(PatroniMember member) {
        String host = member.address().getHost();
        boolean leads = host.equals("a");
        Optional<Lsn> at =
                Optional.of(stuck.getOrDefault(host, new Lsn(position))).filter(_ -> open);
        return answer(
                "status",
                member,
                new MemberStatus(
                        state,
                        leads ? leading : Role.REPLICA,
                        OptionalLong.of(1),
                        Optional.of("7"),
                        at.filter(_ -> leads),
                        at.filter(_ -> !leads),
                        at.filter(_ -> !leads),
                        Optional.empty(),
                        replayPaused && !leads,
                        stuck.containsKey(host)
                                ? stuckAs
                                : Optional.of("streaming").filter(_ -> !leads),
                        List.of(),
                        false,
                        false,
                        false,
                        false,
                        Optional.empty(),
                        OptionalInt.empty(),
                        others.getOrDefault(host, new PatroniIdentity("4.1.5", "orders-db", host)),
                        true,
                        Optional.of(clock.now()),
                        Optional.empty()));
    }

    @Override
    public PatroniAnswer<Boolean> isPrimary(PatroniMember member) {
        return answer("primary", member, false);
    }

    @Override
    public PatroniAnswer<PatroniConfig> config(PatroniMember member) {
        return answer(
                "config",
                member,
                new PatroniConfig(
                        ttl,
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(3),
                        false,
                        false,
                        false,
                        standby,
                        Set.of(),
                        Observation.Writes.OPEN,
                        Observation.SyncStandbyNames.NOBODY));
    }
}
