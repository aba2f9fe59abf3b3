package dev.siaga.quorum;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.PrimaryChange;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.Optional;

/** The part of a move that names its members: {@link PrimaryChange.Primaries}. */
@RegisterForReflection
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
record PrimariesDocument(PrimaryDocument before, Long end, PrimaryDocument after, String promotedAt, boolean changed) {
    static PrimariesDocument of(PrimaryChange.Primaries primaries) {
        return new PrimariesDocument(
                PrimaryDocument.of(primaries.before()),
                primaries.end().map(Lsn::bytes).orElse(null),
                PrimaryDocument.of(primaries.after()),
                primaries.promotedAt().map(Instant::toString).orElse(null),
                primaries.changed());
    }

    PrimaryChange.Primaries parse() {
        return new PrimaryChange.Primaries(
                PrimaryDocument.parse(before),
                Optional.ofNullable(end).map(Lsn::new),
                PrimaryDocument.parse(after),
                Optional.ofNullable(promotedAt).map(Instant::parse),
                changed);
    }
}
