package dev.siaga.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** The slowest timing that a fencing agent in an instance of CloudNativePG may have. */
@ValidationRule(
        value = "duration(self.retryTimeout) >= duration('3s')",
        message = "cloudNativePG.retryTimeout must be at least 3s: the agent asks the API server once a second")
public record AgentTiming(
        @Required
        @Size(min = 2, max = 16)
        @Pattern(FailoverPolicySpec.DURATION)
        @JsonPropertyDescription(
                "How long a primary goes on while its API server doesn't answer: the agent's --retry-timeout. An asynchronous failover waits that much longer while an instance is not known to be guarded. A city whose agents have a longer one may not become primary.")
        String retryTimeout) {}
