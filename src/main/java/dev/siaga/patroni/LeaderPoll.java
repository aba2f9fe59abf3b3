package dev.siaga.patroni;

import dev.siaga.adapter.patroni.MemberRecord;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PollSchedule.FullPoll;
import dev.siaga.patroni.MemberPoller.Result;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.SteadyState;
import dev.siaga.rules.words.Longer;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What a look at a city at rest needs. Its leader alone is asked whether it goes on, with the same members behind it: the others' Pods are watched, and Patroni
 * writes into them what they are. Whatever is new is looked at closely.
 */
record LeaderPoll(FullPoll by, Observation.Observed before, Member.Running leader, Pod pod) {

    /** Empty where all members have to be asked. */
    static Optional<LeaderPoll> enough(EstateState estate, List<Pod> pods, Instant at) {
        Optional<FullPoll> by = estate.schedule().lastFullPoll().filter(look -> alike(look.pods(), pods));
        if (by.isEmpty()) {
            return Optional.empty();
        }
        Snapshot seen = estate.snapshot(at);
        return seen.observation() instanceof Observation.Observed before && SteadyState.holds(seen)
                ? before.leading()
                        .flatMap(leader -> pods.stream()
                                .filter(pod -> pod.getMetadata().getName().equals(leader.name()))
                                .findFirst()
                                .map(pod -> new LeaderPoll(by.get().showing(pods), before, leader, pod)))
                : Optional.empty();
    }

    /** Empty unless the leader goes on as it did. */
    Optional<Observation.Observed> seen(Result look, Instant at) {
        return look.member() instanceof Member.Running now && leader.goesOnAs(now)
                ? Optional.of(new Observation.Observed(
                        at,
                        before.members().stream()
                                .map(member -> member.equals(leader) ? now : behind(member, now))
                                .toList(),
                        before.settings()
                                .map(known -> known.measured(
                                        Longer.of(known.clockSkew(), look.skew()), known.oldestVersion())),
                        Duration.ZERO))
                : Optional.empty();
    }

    /** A replica that still streams is as far behind as it was. Its replay may have fallen behind since, as its Pod shows. */
    private Member behind(Member member, Member.Running now) {
        return member instanceof Member.Running replica && replica.streaming()
                ? replica.following(leader.position(), now.position())
                        .unreplayed(Math.max(replica.unreplayed(), unreplayed(replica)))
                : member;
    }

    private long unreplayed(Member replica) {
        return by.pods().stream()
                .map(Pod::getMetadata)
                .filter(meta -> meta.getName().equals(replica.name()))
                .mapToLong(meta -> MemberRecord.unreplayed(meta.getAnnotations()))
                .sum();
    }

    /** Whether the same members are shown as the same. How far they are, each writes into its Pod all the time. */
    private static boolean alike(List<Pod> before, List<Pod> now) {
        if (before.size() != now.size()) {
            return false;
        }
        for (int i = 0; i < now.size(); i++) {
            if (before.get(i) != now.get(i) && !Shown.of(before.get(i)).equals(Shown.of(now.get(i)))) {
                return false;
            }
        }
        return true;
    }

    private record Shown(
            String uid,
            String address,
            Object labels,
            Object leaving,
            Object containers,
            Optional<String> role,
            Optional<MemberRecord> record) {
        static Shown of(Pod pod) {
            var meta = pod.getMetadata();
            return new Shown(
                    meta.getUid(),
                    pod.getStatus().getPodIP(),
                    meta.getLabels(),
                    Objects.requireNonNullElse(meta.getDeletionTimestamp(), ""),
                    pod.getStatus().getContainerStatuses(),
                    MemberRecord.role(meta.getAnnotations()),
                    MemberRecord.in(meta.getAnnotations()));
        }
    }
}
