package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** What people ask first about an estate. */
public record EstateSummary(
        @JsonPropertyDescription("The city whose operator wrote this.")
        String city,

        @JsonPropertyDescription(
                "Accepted while clients can write. Switching, NoPrimary, PrimaryDown, CommitsWait or Closed while they can't. PrimarySilent, NoQuorum, Unmanaged or Unknown while this city doesn't know.")
        String writes,

        @JsonPropertyDescription("The city that accepts writes; absent unless writes is Accepted.")
        String writer,

        @JsonPropertyDescription(
                "Possible, Impossible or Unknown: whether another city would take over without a human, if the primary city were lost now.")
        String failover,

        @JsonPropertyDescription("One word for why a failover is impossible or unknown.")
        String failoverReason,

        @JsonPropertyDescription("The cities whose policy is paused.") @Size(max = 7)
        List<String> pausedIn,

        @JsonPropertyDescription(
                "The open incidents of other cities, as the quorum last showed them: the most severe first, and at most 32.")
        @Size(max = EstateSummary.MOST_INCIDENTS)
        List<IncidentElsewhere> incidentsElsewhere,

        @JsonPropertyDescription(
                "The cities that may have open incidents which incidentsElsewhere lacks, because they or the quorum are silent, or the list is full.")
        @Size(max = 7)
        List<String> incidentsUnknownIn) {
    public static final int MOST_INCIDENTS = 32;

    /** An open incident that another city works on. */
    public record IncidentElsewhere(
            @JsonPropertyDescription("The city that works on it.")
            String city,

            @JsonPropertyDescription("Its name in the city that declared it.")
            String name,

            @JsonPropertyDescription("Declared, Reopened, Acknowledged or Mitigated.")
            String phase,

            @JsonPropertyDescription("SEV1 to SEV4; absent if that city doesn't report it.")
            String severity,

            @JsonPropertyDescription("What is wrong; absent if that city doesn't report it.")
            String title,

            @JsonPropertyDescription("When it was opened (RFC 3339); absent if that city doesn't report it.")
            String openedAt) {}
}
