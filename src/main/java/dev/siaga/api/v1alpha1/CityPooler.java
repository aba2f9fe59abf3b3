package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Map;

/** Pods of PgBouncer in the estate's namespace. */
public record CityPooler(
        @Required @Size(min = 1, max = 8) @JsonPropertyDescription("Labels of the Pods.")
        Map<String, @Size(max = 63) @Pattern("^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$") String> matchLabels,

        @Default("6432") @Min(1) @Max(65535) @JsonPropertyDescription("PgBouncer's listen_port.")
        Integer port,

        @Required
        @Size(min = 1, max = 253)
        @JsonPropertyDescription(
                "Name of a Secret in the same namespace with the keys username and password of one of PgBouncer's admin_users.")
        String credentialsSecret) {}
