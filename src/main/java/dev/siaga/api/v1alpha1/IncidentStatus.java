package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** What Siaga makes of an incident. All that must survive a restart stands here. */
public record IncidentStatus(
        @JsonPropertyDescription("The generation of the spec that this status describes.")
        Long observedGeneration,

        @JsonPropertyDescription(
                "Declared, Acknowledged, Mitigated, Resolved, PostmortemPending, Closed, Reopened or Merged.")
        String phase,

        @JsonPropertyDescription("The severity that holds: the spec's, or what being overdue has made of it.")
        String severity,

        @JsonPropertyDescription("The worst severity it ever had. It decides whether a postmortem is owed.")
        String worstSeverity,

        @JsonPropertyDescription("The spec's severity as last seen.")
        String namedSeverity,

        @JsonPropertyDescription("What not being resolved in time has raised the severity to.")
        String raisedTo,

        @JsonPropertyDescription("When it was declared or, if later, reopened for the last time (RFC 3339).")
        String openedAt,

        @Size(max = 64) @JsonPropertyDescription("Each phase it entered, by whom and when, oldest first.")
        List<Step> steps,

        @JsonPropertyDescription("How often the next contact was notified because nobody acknowledged.")
        Integer escalations,

        @JsonPropertyDescription("How many reopenings were dealt with.")
        Integer reopenings,

        @JsonPropertyDescription("How many of spec.updates were sent.")
        Integer updatesTold,

        @JsonPropertyDescription("How many of spec.observations are on the timeline.")
        Integer observationsTold,

        @JsonPropertyDescription("The time of the CAN report that was sent last (RFC 3339).")
        String canTold,

        @JsonPropertyDescription(
                "Readiness of the estate: Normal, Siaga 3, Siaga 2 or Siaga 1, the worst of this namespace's FailoverPolicies. It changes no more once the incident is resolved.")
        String siagaLevel,

        @Size(max = 8) @JsonPropertyDescription("When what falls due again and again last fell due.")
        List<Fired> timers,

        @JsonPropertyDescription("How long it took, as far as it is known.")
        Measures measures,

        @Size(max = 20)
        @JsonPropertyDescription(
                "Other incidents of this namespace that were open at the same time or within an hour, and share a city, a service or a database; the nearest first.")
        List<Related> related,

        @Size(max = 100)
        @JsonPropertyDescription("What happened, oldest first: at most a hundred entries, the steps among them.")
        List<Entry> timeline,

        @JsonPropertyDescription("How many old entries were removed from the timeline: timelineArchive keeps them.")
        Integer timelineDropped,

        @JsonPropertyDescription(
                "The ConfigMap that keeps the removed entries, each one line of JSON in timeline.jsonl. It goes when the incident goes.")
        String timelineArchive,

        @JsonPropertyDescription("The number of the timeline's last entry whose recipients were found.")
        Integer posted,

        @Size(max = 200)
        @JsonPropertyDescription(
                "Each sink that was or will be notified of the incident. All of them are notified of its end.")
        List<Hearer> hearers,

        @Size(max = 100) @JsonPropertyDescription("Which entry was or will be sent to which sink.")
        List<Delivery> deliveries,

        @JsonPropertyDescription(
                "Accepted: every field of the spec could be honoured. Notified: all notifications were delivered. Answered: somebody took it on. Mirrored: another city can go on with it if this one is lost.")
        List<Condition> conditions) {

    /** One phase entered. */
    public record Step(
            @JsonPropertyDescription("The phase.") String phase,
            @JsonPropertyDescription("By whom.") String by,
            @JsonPropertyDescription("When (RFC 3339).") String at) {}

    /** When one timer last fired. */
    public record Fired(
            @JsonPropertyDescription("RESPOND, RESOLVE, UPDATE, POSTMORTEM or FOLLOW_UP.")
            String timer,

            @JsonPropertyDescription("When (RFC 3339).") String at) {}

    /** How long the present opening took. */
    public record Measures(
            @JsonPropertyDescription("From opening to acknowledgement (MTTA), in seconds.")
            Double acknowledgeSeconds,

            @JsonPropertyDescription("From opening to mitigation, in seconds.")
            Double mitigateSeconds,

            @JsonPropertyDescription("From acknowledgement to resolution (MTTR), in seconds.")
            Double repairSeconds,

            @JsonPropertyDescription("From opening to resolution (MTRS = MTTA + MTTR), in seconds.")
            Double restoreSeconds) {}

    /** Another incident, and what they have in common. */
    public record Related(
            @JsonPropertyDescription("Its name.") String name,

            @JsonPropertyDescription("What they have in common.")
            String why) {}

    /** One entry of the timeline. */
    public record Entry(
            @JsonPropertyDescription("Its number, never given twice.")
            Integer number,

            @JsonPropertyDescription("When (RFC 3339).") String at,
            @JsonPropertyDescription("By whom.") String by,

            @JsonPropertyDescription("Why it is listed: one word, the reason of its Event.")
            String kind,

            @JsonPropertyDescription("What happened, in words.")
            String text) {}

    /** One sink that was told. */
    public record Hearer(
            @JsonPropertyDescription("The sink, as the notification settings name it.")
            String sink,

            @JsonPropertyDescription("The severity that was sent to it last; absent once the end was sent.")
            String severity,

            @Size(max = 100)
            @JsonPropertyDescription(
                    "The numbers of the entries that paged somebody there. For each PagerDuty has an alert of its own.")
            List<Integer> pages) {}

    /** One entry on its way to one sink. */
    public record Delivery(
            @JsonPropertyDescription("The sink, as the notification settings name it.")
            String sink,

            @JsonPropertyDescription("The number of the timeline's entry.")
            Integer entry,

            @JsonPropertyDescription(
                    "Page: somebody is called. News: nobody is. End: it is over, or concerns this sink no longer.")
            String purpose,

            @JsonPropertyDescription("Pending, Delivered or GivenUp.")
            String state,

            @JsonPropertyDescription("How often it was tried.")
            Integer attempts,

            @JsonPropertyDescription("Since when it waits to be sent (RFC 3339).")
            String posted,

            @JsonPropertyDescription("When it may be tried next while Pending, when it ended otherwise (RFC 3339).")
            String at,

            @JsonPropertyDescription("The last error.") String trouble,

            @Size(max = 100)
            @JsonPropertyDescription(
                    "Where a mail couldn't reach everybody at once: those who have it, and those who refused it.")
            List<Recipient> recipients) {}

    /** One of several who get the same mail. */
    public record Recipient(
            @JsonPropertyDescription("The address, as the notification settings have it.")
            String address,

            @JsonPropertyDescription("Why it was refused for good; absent for one who has the mail.")
            String refusal) {}
}
