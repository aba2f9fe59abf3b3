package dev.siaga.patroni;

import dev.siaga.adapter.patroni.MemberRecord;
import dev.siaga.adapter.patroni.MemberStatus;
import dev.siaga.adapter.patroni.PatroniAnswer;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.patroni.PatroniIdentity;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.adapter.patroni.PatroniTraits;
import dev.siaga.adapter.patroni.Role;
import dev.siaga.city.Containers;
import dev.siaga.engine.Polls;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PromotionSight;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Asks one member of the own city what it is. */
final class MemberPoller {
    private final PatroniClient patroni;
    private final PatroniMembers members;
    private final ShutdownProbe end;

    MemberPoller(PatroniClient patroni, PatroniMembers members, ShutdownProbe end) {
        this.patroni = patroni;
        this.members = members;
        this.end = end;
    }

    /** One member as it answered: how far its clock surely differs from ours, and which Patroni it runs. */
    record Result(Member member, Duration skew, Optional<String> version) {
        static Result of(Member member) {
            return new Result(member, Duration.ZERO, Optional.empty());
        }

        /** Silence alone says nothing about what runs there; when it was started may. */
        Result startedAsSaidBy(Pod pod, boolean stalled) {
            return member instanceof Member.Silent silent
                    ? new Result(
                            new Member.Silent(
                                    silent.name(),
                                    stalled
                                            ? "the operator itself stalled while it waited for the answer"
                                            : silent.why(),
                                    Containers.notBefore(pod),
                                    stalled),
                            skew,
                            version)
                    : this;
        }
    }

    Result ask(EstateState estate, List<Pod> pods, Pod pod) {
        BooleanSupplier stalled = estate.clock().stallsWithin(patroni.timeout());
        var olderData = Polls.olderDataCheck(estate);
        Result look = look(estate, pods, pod);
        olderData.accept(look.member());
        return look.startedAsSaidBy(pod, stalled.getAsBoolean());
    }

    private Result look(EstateState estate, List<Pod> pods, Pod pod) {
        String name = pod.getMetadata().getName();
        if (Containers.stopped(pod)) {
            return Result.of(new Member.Gone(name));
        }
        return members.member(estate.local(), pod)
                .map(member -> look(estate, pods, pod, member))
                .orElseGet(() -> Result.of(new Member.Silent(name, "the Pod has no address yet")));
    }

    private Result look(EstateState estate, List<Pod> pods, Pod pod, PatroniMember member) {
        String name = pod.getMetadata().getName();
        Instant before = estate.clock().now();
        return switch (own(estate, name, patroni.status(member))) {
            case PatroniAnswer.Answered<MemberStatus>(MemberStatus status) ->
                new Result(
                        doubted(
                                estate,
                                member,
                                Polls.unlessStalled(
                                        estate,
                                        end.judged(estate, pod, member, member(estate, name, pods, member, status)))),
                        status.clock()
                                .map(clock ->
                                        Polls.skew(before, clock, estate.clock().now()))
                                .orElse(Duration.ZERO),
                        Optional.of(status.patroni().version()));
            case PatroniAnswer.Refused<MemberStatus> r ->
                Result.of(new Member.Silent(name, "refused with " + r.status()));
            case PatroniAnswer.Conflict<MemberStatus> _ -> Result.of(new Member.Silent(name, "refused with 409"));
            case PatroniAnswer.Unreachable<MemberStatus> u -> Result.of(new Member.Silent(name, u.reason()));
            case PatroniAnswer.Unparseable<MemberStatus> u -> Result.of(new Member.Silent(name, u.reason()));
        };
    }

    /** What another Patroni says at a member's address is no answer of that member. */
    private static PatroniAnswer<MemberStatus> own(
            EstateState estate, String name, PatroniAnswer<MemberStatus> answer) {
        if (!(answer instanceof PatroniAnswer.Answered<MemberStatus>(MemberStatus status))) {
            return answer;
        }
        PatroniIdentity who = status.patroni();
        boolean itself = who.is(estate.local().scope(), name);
        estate.members().strangers().answered(name, itself);
        if (itself) {
            estate.members().starts().replay().answered(name, status);
        }
        if (itself && status.received().isPresent() && !status.streams()) {
            estate.replication().stalls().restores(status.restores());
        }
        return itself
                ? answer
                : new PatroniAnswer.Unparseable<>("another Patroni answers at its address: %.63s of the cluster %.63s"
                        .formatted(who.name(), who.scope()));
    }

    /** Where this city has or had primacy, a member in recovery may be on its way to become primary: it is believed only after a second question. */
    private Member doubted(EstateState estate, PatroniMember address, Member seen) {
        if (!(estate.permit() instanceof Permit.Primary)) {
            return seen;
        }
        PromotionSight promotions = estate.lastReign().promotions();
        if (!(seen instanceof Member.Running running) || running.role() == Member.Role.PRIMARY) {
            promotions.ended(seen.name());
            return seen;
        }
        return switch (patroni.isPrimary(address)) {
            case PatroniAnswer.Answered<Boolean>(Boolean leads) ->
                promotions.judged(
                        running,
                        leads,
                        members.pod(estate.local(), running.name())
                                .filter(pod ->
                                        MemberRecord.promoted(pod.getMetadata().getAnnotations()))
                                .isPresent(),
                        estate.clock().nanoTime(),
                        estate.estate().timing().lock().ttl());
            default -> new Member.Silent(seen.name(), "it doesn't say whether it is primary");
        };
    }

    /** A running PostgreSQL whose role Patroni doesn't name may be writing: it counts as silent. */
    private static Member member(
            EstateState estate, String name, List<Pod> pods, PatroniMember member, MemberStatus status) {
        Optional<Member.Role> role = switch (status.role()) {
            case PRIMARY -> Optional.of(Member.Role.PRIMARY);
            case STANDBY_LEADER -> Optional.of(Member.Role.STANDBY_LEADER);
            case REPLICA -> Optional.of(Member.Role.REPLICA);
            case UNINITIALIZED, OTHER -> Optional.empty();
        };
        if (status.role() == Role.UNINITIALIZED && status.state().equals("stopped")) {
            return new Member.Empty(name);
        }
        if (!status.running()) {
            return PatroniTraits.stopped(
                    name, status.state(), role, status.location().isPresent());
        }
        return role.<Member>map(r -> FollowerTimeline.on(
                        pods,
                        status,
                        new Member.Running(
                                        name,
                                        member.address().getHost(),
                                        r,
                                        status.timeline().orElse(0),
                                        status.position().orElse(Lsn.ZERO),
                                        status.streams(),
                                        status.systemIdentifier(),
                                        status.lastCommit(),
                                        status.promotable(),
                                        new Followers(
                                                        status.followers(),
                                                        status.counted(),
                                                        status.shared(),
                                                        status.asynchronous())
                                                .withConsumers(
                                                        r == Member.Role.PRIMARY
                                                                ? LogicalConsumers.lasting(estate, pods, status)
                                                                : Set.of()))
                                .unreplayed(status.unreplayed())))
                .orElseGet(() -> new Member.Silent(name, "its role is unknown"));
    }
}
