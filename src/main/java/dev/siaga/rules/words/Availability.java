package dev.siaga.rules.words;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Whether clients can write now, and whether another city would take over. The status page and the command line both show this.
 *
 * @param writer the city that accepts writes; empty unless that is known
 * @param obstacle the word of the reason for which a failover is impossible or uncertain
 * @param pausedIn the cities whose policy is paused
 */
public record Availability(
        Writes writes, Optional<String> writer, Failover failover, Optional<String> obstacle, List<String> pausedIn) {
    /** No operator has judged the estate. */
    public static final Availability UNKNOWN =
            new Availability(Writes.UNKNOWN, Optional.empty(), Failover.UNKNOWN, Optional.empty(), List.of());

    /** What to call a city that last reported itself as primary. That report outlasts its writes, and the city itself. */
    public Claim claimOf(String city) {
        return switch (writes) {
            case ACCEPTED -> writer.equals(Optional.of(city)) ? Claim.PRIMARY : Claim.OLD_PRIMARY;
            case UNMANAGED -> Claim.PRIMARY;
            case NO_PRIMARY -> Claim.OLD_PRIMARY;
            case SWITCHING, PRIMARY_DOWN, COMMITS_WAIT, CLOSED -> Claim.NOT_WRITING;
            case PRIMARY_SILENT, NO_QUORUM, UNKNOWN -> Claim.UNKNOWN;
        };
    }

    /** How far a city's report that it is primary holds. */
    public enum Claim {
        PRIMARY,
        OLD_PRIMARY,
        NOT_WRITING,
        UNKNOWN
    }

    /** Whether the primary accepts writes, and why not. */
    public enum Writes {
        ACCEPTED("Accepted"),
        SWITCHING("Switching"),
        NO_PRIMARY("NoPrimary"),
        PRIMARY_DOWN("PrimaryDown"),
        COMMITS_WAIT("CommitsWait"),
        CLOSED("Closed"),
        PRIMARY_SILENT("PrimarySilent"),
        NO_QUORUM("NoQuorum"),
        UNMANAGED("Unmanaged"),
        UNKNOWN("Unknown");

        private final String word;

        Writes(String word) {
            this.word = word;
        }

        /** As the FailoverPolicy's status writes it. */
        public String word() {
            return word;
        }

        /** A later version's word is unknown here. */
        public static Writes of(String word) {
            return Arrays.stream(values())
                    .filter(writes -> writes.word.equals(word))
                    .findFirst()
                    .orElse(UNKNOWN);
        }

        /** Whether it is known that no client can write. */
        public boolean stopped() {
            return switch (this) {
                case SWITCHING, NO_PRIMARY, PRIMARY_DOWN, COMMITS_WAIT, CLOSED -> true;
                case ACCEPTED, PRIMARY_SILENT, NO_QUORUM, UNMANAGED, UNKNOWN -> false;
            };
        }
    }

    /** Whether another city would take over without a human, if the primary city were lost now. */
    public enum Failover {
        POSSIBLE("Possible"),
        IMPOSSIBLE("Impossible"),
        UNKNOWN("Unknown");

        private final String word;

        Failover(String word) {
            this.word = word;
        }

        /** As the FailoverPolicy's status writes it. */
        public String word() {
            return word;
        }

        /** A later version's word is unknown here. */
        public static Failover of(String word) {
            return Arrays.stream(values())
                    .filter(failover -> failover.word.equals(word))
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }
}
