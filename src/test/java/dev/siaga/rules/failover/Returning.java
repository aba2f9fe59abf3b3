package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SYSTEM;
import static dev.siaga.rules.failover.Given.heartbeat;
import static dev.siaga.rules.failover.Given.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Jakarta was primary under epoch 1 until a minute ago and comes back; Bandung took over at position 1000 with timeline 2. */
public final class Returning {
    public static final Instant ENDED = NOW.minusSeconds(60);
    public static final Instant LAST_COMMIT = NOW.minusSeconds(62);

    private Returning() {}

    public static Given returning(Member member) {
        return with(Optional.empty(), member);
    }

    public static Given following(Member member) {
        return with(Optional.of(BANDUNG), member);
    }

    public static Given with(Optional<City> following, Member member) {
        return in(JAKARTA)
                .holder(BANDUNG, 2)
                .heartbeat(heartbeat(BANDUNG, Heartbeat.Role.PRIMARY, 1200))
                .permit(new Permit.Primary(1, ENDED))
                .observation(new Observation.Observed(
                        NOW, List.of(member), Optional.of(Given.settings(following)), Duration.ZERO));
    }

    public static Member running(long timeline, long position) {
        return new Member.Running(
                "a",
                "10.0.0.1",
                Member.Role.REPLICA,
                timeline,
                new Lsn(position),
                false,
                Optional.of(SYSTEM),
                Optional.of(LAST_COMMIT),
                true,
                Followers.UNKNOWN);
    }

    public static EpochRecord unbranched() {
        return of(TimelineHistory.UNKNOWN);
    }

    public static EpochRecord branched(TimelineHistory.Branch branch) {
        return of(TimelineHistory.UNKNOWN.with(branch));
    }

    public static EpochRecord of(TimelineHistory timelines) {
        EpochRecord record = Given.record(2, BANDUNG);
        return record.renewed(
                record.timeline(), record.position(), record.floor(), record.fenceGrace(), record.lease(), timelines);
    }

    public static Heartbeat at(long timeline, Heartbeat b) {
        return at(timeline, b.permitEpoch(), b);
    }

    public static Heartbeat at(long timeline, long permitEpoch, Heartbeat b) {
        return new Heartbeat(
                b.city(),
                b.role(),
                b.members(),
                b.healthy(),
                b.systemIdentifier(),
                timeline,
                b.position(),
                permitEpoch,
                b.fenceGrace(),
                b.fencedEpoch(),
                b.highestEpoch(),
                b.ineligibleReason());
    }

    public static FailoverDecision.Follow follows(Given given) {
        return assertInstanceOf(FailoverDecision.Follow.class, given.decision());
    }

    public static void reclones(Given given) {
        assertInstanceOf(FailoverDecision.Reclone.class, given.decision());
    }

    public static void holds(Reason reason, Given given) {
        assertEquals(
                reason,
                assertInstanceOf(FailoverDecision.Hold.class, given.decision()).reason());
    }
}
