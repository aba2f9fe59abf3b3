package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** A copy of data that was rewound or deleted in this city. */
public record KeptCopy(
        @Required
        @JsonPropertyDescription(
                "WAL: a folder on the member's own volume. VolumeSnapshot. PersistentVolume: a volume that was retained.")
        String kind,

        @Required @JsonPropertyDescription("The path of the folder, or the name of the object.")
        String name,

        @Required @JsonPropertyDescription("The member whose data it is.")
        String member,

        @Required @JsonPropertyDescription("When it was made (RFC 3339).")
        String createdAt,

        @JsonPropertyDescription(
                "When it is removed (RFC 3339). Absent for a PersistentVolume, which stays until you delete it.")
        String expiresAt,

        @JsonPropertyDescription("The epoch whose primary lacks this data; absent if that is unknown.")
        Long epoch,

        @JsonPropertyDescription("Of WAL: the timeline on which it ends, for recovery_target_timeline.")
        Long timeline,

        @JsonPropertyDescription(
                "Of WAL: how many transactions it has that the primary lacks; absent if they could not be read.")
        Long transactions,

        @JsonPropertyDescription("Of WAL: the ConfigMap that lists those transactions.")
        String report) {
    public static final String WAL = "WAL";
    public static final String SNAPSHOT = "VolumeSnapshot";
    public static final String VOLUME = "PersistentVolume";
}
