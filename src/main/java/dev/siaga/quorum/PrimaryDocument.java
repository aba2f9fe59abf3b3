package dev.siaga.quorum;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.siaga.rules.failover.model.LastPrimary;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.Objects;
import java.util.Optional;

/** A member that was primary, and its timeline then. */
@RegisterForReflection
@JsonIgnoreProperties(ignoreUnknown = true)
record PrimaryDocument(String member, long timeline) {
    /** Null, which a document leaves out, where nobody knows. */
    static PrimaryDocument of(Optional<LastPrimary> primary) {
        return primary.map(known -> new PrimaryDocument(known.member(), known.timeline()))
                .orElse(null);
    }

    static Optional<LastPrimary> parse(PrimaryDocument document) {
        return Optional.ofNullable(document)
                .map(known -> new LastPrimary(Objects.requireNonNull(known.member, "member"), known.timeline));
    }
}
