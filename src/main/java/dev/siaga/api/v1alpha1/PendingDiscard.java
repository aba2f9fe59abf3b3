package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** Data that Siaga would destroy in this city, and that waits. */
public record PendingDiscard(
        @JsonPropertyDescription("What kubectl siaga discard --approve takes; absent if no approval is asked for.")
        String id,

        @JsonPropertyDescription("The members whose data would go.")
        List<String> members,

        @JsonPropertyDescription("The PersistentVolumeClaims whose data would go.")
        List<String> claims,

        @JsonPropertyDescription("What would go, why, and what it waits for.")
        String message) {}
