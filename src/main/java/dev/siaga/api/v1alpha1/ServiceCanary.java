package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** A label that tells a canary's requests from all others. */
@ValidationRule(
        value = "!self.label.startsWith('__') && !(self.label in ['le', 'quantile'])",
        message =
                "canary.label must be a label that distinguishes the canary's series from the others, such as role or version")
public record ServiceCanary(
        @Required
        @Size(min = 1, max = 64)
        @Pattern("^[a-zA-Z_][a-zA-Z0-9_]*$")
        @JsonPropertyDescription("A label of each series that the indicator counts, such as role.")
        String label,

        @Required
        @Size(min = 1, max = 253)
        @Pattern("^[!-~]([ -~]*[!-~])?$")
        @JsonPropertyDescription("Its value for the canary, such as canary. All other series are the others.")
        String value,

        @Default("300")
        @Min(1)
        @Max(1000000000)
        @JsonPropertyDescription(
                "The canary and the others need so many requests each before CanaryHealthy can be True: 300 without a failure rule out that one in a hundred fails.")
        Integer minimumRequests) {}
