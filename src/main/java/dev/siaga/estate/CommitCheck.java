package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.CommitSettings;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Whether the own city's primary makes commits wait as Patroni's configuration says. {@code ALTER SYSTEM} overrides that
 * configuration, so only PostgreSQL's answers count: the standbys' {@code sync_state}, and its settings if it has
 * an agent.
 */
public final class CommitCheck {
    /** A standby that has just connected is shown as asynchronous until its first reply. */
    private static final Duration CONFIRMED_AFTER = Duration.ofSeconds(1);

    private final OperatorClock clock;

    private String polledMember = "";
    private Optional<CommitSettings> answer = Optional.empty();

    /** A failed poll doesn't undo what the last answer has shown. */
    private Optional<CommitSettings.Read> settings = Optional.empty();

    private Optional<Optional<String>> names = Optional.empty();

    /** When the configured names changed, while PostgreSQL may not have read them yet. */
    private OptionalLong changedAt = OptionalLong.empty();

    private OptionalLong differsSince = OptionalLong.empty();
    private Optional<String> notWaiting = Optional.empty();
    private boolean agrees = true;

    CommitCheck(OperatorClock clock) {
        this.clock = clock;
    }

    /** Takes a primary's answer by SQL. Answers whether its settings have changed. */
    public synchronized boolean polled(String member, CommitSettings told) {
        Optional<CommitSettings.Read> before = settings.filter(_ -> member.equals(polledMember));
        polledMember = member;
        answer = Optional.of(told);
        settings = told instanceof CommitSettings.Read read ? Optional.of(read) : before;
        return !settings.equals(before);
    }

    /**
     * @param hasAgent whether an agent reads the settings from PostgreSQL
     * @param reload within which PostgreSQL has read a change of the configuration
     */
    synchronized void seen(Observation looked, boolean hasAgent, Duration reload) {
        Optional<Member.Running> primary = looked.running(Member.Role.PRIMARY);
        Optional<Observation.SyncStandbyNames> configured = looked.settings().map(Observation.Settings::awaited);
        configured.ifPresent(this::configured);
        if (!hasAgent || primary.filter(now -> !now.name().equals(polledMember)).isPresent()) {
            answer = Optional.empty();
            settings = Optional.empty();
        }
        if (primary.isEmpty() || configured.isEmpty()) {
            differsSince = OptionalLong.empty();
            return;
        }
        Optional<String> switchedOff = switchedOff(primary.get(), configured.get());
        Optional<String> otherNames = otherNames(primary.get(), configured.get());
        if (otherNames.isEmpty() && !primary.get().followers().counted().isEmpty() || lasted(changedAt, reload)) {
            changedAt = OptionalLong.empty();
        }
        boolean differs = otherNames.isPresent() && changedAt.isEmpty();
        differsSince = differs ? OptionalLong.of(differsSince.orElse(clock.nanoTime())) : OptionalLong.empty();
        notWaiting = switchedOff.or(() -> otherNames.filter(_ -> lasted(differsSince, CONFIRMED_AFTER)));
        agrees = switchedOff.isEmpty() && !differs && (!hasAgent || answer.isPresent());
    }

    private void configured(Observation.SyncStandbyNames now) {
        if (names.filter(before -> !before.equals(now.names())).isPresent()) {
            changedAt = OptionalLong.of(clock.nanoTime());
        }
        names = Optional.of(now.names());
    }

    private boolean lasted(OptionalLong since, Duration time) {
        return since.isPresent() && clock.nanoTime() - since.getAsLong() >= time.toNanos();
    }

    private Optional<String> switchedOff(Member.Running primary, Observation.SyncStandbyNames configured) {
        return settings.filter(_ -> configured.names().isPresent())
                .map(CommitSettings.Read::synchronousCommit)
                .or(configured::synchronousCommit)
                .filter(CommitSettings::belowOn)
                .map(value -> "synchronous_commit is %s on %s: set it to on, also where ALTER DATABASE has set it"
                        .formatted(value.strip(), primary.name()));
    }

    private Optional<String> otherNames(Member.Running primary, Observation.SyncStandbyNames configured) {
        Followers followers = primary.followers();
        boolean differ = configured.names().isPresent()
                && (followers.asynchronous().stream().anyMatch(configured::lists)
                        || !followers.counted().stream().allMatch(configured::lists)
                        || settings.filter(read -> !configured.names().get().equals(read.standbyNames()))
                                .isPresent());
        return differ && configured.ours()
                ? Optional.of(
                        "%s doesn't use the synchronous_standby_names that Siaga has configured: run ALTER SYSTEM RESET synchronous_standby_names there, and reload"
                                .formatted(primary.name()))
                : Optional.empty();
    }

    /** Why commits don't wait as configured, with the remedy. */
    synchronized Optional<String> notWaiting() {
        return notWaiting;
    }

    /** False also while a difference isn't confirmed yet, and before the first poll by SQL. */
    synchronized boolean agrees() {
        return agrees;
    }

    /** Whether PostgreSQL has just answered by SQL that commits wait. Patroni shows that only while a standby streams. */
    public synchronized boolean confirmedBySql() {
        return agrees && names.flatMap(known -> known).isPresent() && answered();
    }

    /** Whether the primary's agent has reached PostgreSQL at the last poll. */
    public synchronized boolean answered() {
        return answer.filter(CommitSettings.Read.class::isInstance).isPresent();
    }

    /** Why the last poll by SQL failed. */
    public synchronized Optional<String> pollFailure() {
        return answer.flatMap(
                last -> last instanceof CommitSettings.Unknown(String why) ? Optional.of(why) : Optional.empty());
    }
}
