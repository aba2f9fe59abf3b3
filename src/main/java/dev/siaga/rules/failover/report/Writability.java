package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.OutageCause;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Whether a client could commit in a city, as one poll shows it. */
public final class Writability {
    private static final Pattern NUMBER_OF_STANDBYS =
            Pattern.compile("\\s*(?:ANY|FIRST)?\\s*(\\d{1,4})\\s*\\(", Pattern.CASE_INSENSITIVE);

    private Writability() {}

    /**
     * Empty if it could.
     *
     * @param settings the last known configuration
     * @param lastWriter who was primary before; empty if any member may have been
     */
    public static Optional<OutageCause> obstacle(
            Observation poll, Optional<Observation.Settings> settings, Optional<LastPrimary> lastWriter) {
        Optional<Member.Running> primary = poll.running(Member.Role.PRIMARY);
        if (primary.isEmpty()) {
            boolean unknown = poll.members().stream()
                    .filter(member -> lastWriter
                            .filter(last -> !last.member().equals(member.name()))
                            .isEmpty())
                    .anyMatch(Writability::mayServe);
            return Optional.of(unknown ? OutageCause.PRIMARY_SILENT : OutageCause.PRIMARY_DOWN);
        }
        if (settings.filter(known -> commitsWait(known.awaited(), primary.get().followers()))
                .isPresent()) {
            return Optional.of(OutageCause.COMMITS_WAITED);
        }
        return settings.map(Observation.Settings::writes)
                .filter(Observation.Writes::closed)
                .map(_ -> OutageCause.WRITES_CLOSED);
    }

    private static boolean mayServe(Member member) {
        return member instanceof Member.Silent || member instanceof Member.Stopped stopped && stopped.writes();
    }

    /** PostgreSQL may not have read the latest names yet. So a standby counts if either of the two counts it. */
    private static boolean commitsWait(Observation.SyncStandbyNames configured, Followers followers) {
        long streaming = followers.caughtUp().stream()
                .filter(name -> configured.lists(name)
                        || followers.counted().contains(name)
                        || followers.shared().contains(name))
                .count();
        return !configured.overwritten()
                && configured
                        .names()
                        .filter(names -> !names.isBlank() && streaming < needed(names))
                        .isPresent();
    }

    private static int needed(String names) {
        Matcher number = NUMBER_OF_STANDBYS.matcher(names);
        return number.lookingAt() ? Integer.parseInt(number.group(1)) : 1;
    }
}
