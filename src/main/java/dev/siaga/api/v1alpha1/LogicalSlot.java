package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A logical replication slot of the primary, or one that was lost in the last day. */
public record LogicalSlot(
        @JsonPropertyDescription("Its name in PostgreSQL.") String name,

        @JsonPropertyDescription("Its database; absent if it was lost.")
        String database,

        @JsonPropertyDescription(
                "The cities in which its consumer would go on without a gap, if the primary moved there now.")
        @Size(max = 6)
        List<String> survivesIn,

        @JsonPropertyDescription(
                "Why it would not survive in every other city, or when it was lost; absent if all is well.")
        @Size(max = 1000)
        String problem) {
    public static final int MOST = 64;
}
