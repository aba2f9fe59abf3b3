package dev.siaga.quorum;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.siaga.rules.failover.model.Outage;
import dev.siaga.rules.failover.model.OutageCause;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.report.OutageLog;
import dev.siaga.rules.words.City;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/** The last outages that began no epoch, newest first. Times are RFC 3339 text. */
@RegisterForReflection
@JsonIgnoreProperties(ignoreUnknown = true)
public record OutagesDocument(List<Row> outages) {
    /** Below {@code moves/}, which every city's user may write. It sorts after the moves, and is read with the last ones. */
    public static final String NAME = "moves/outages";

    @RegisterForReflection
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Row(
            long epoch,
            String city,
            String cause,
            String since,
            String until,
            boolean timed,
            PrimaryDocument before,
            PrimaryDocument after,
            Long lostBytes,
            Long lostTransactions,
            String lostRows) {
        private static Row of(Outage outage) {
            Outage.Span span = outage.span();
            return new Row(
                    outage.epoch(),
                    outage.city().name(),
                    span.cause().word(),
                    span.since().toString(),
                    span.end().map(end -> end.at().toString()).orElse(null),
                    span.timed(),
                    PrimaryDocument.of(outage.before()),
                    PrimaryDocument.of(outage.after()),
                    outage.lostBytes().isPresent() ? (Long) outage.lostBytes().getAsLong() : null,
                    outage.transactions().map(PrimaryChange.Transactions::count).orElse(null),
                    outage.transactions().map(PrimaryChange.Transactions::rows).orElse(null));
        }

        /** A later version may know more causes. */
        private Outage parse() {
            return new Outage(
                    epoch,
                    new City(city),
                    new Outage.Span(
                            OutageCause.of(cause).orElse(OutageCause.PRIMARY_DOWN),
                            Instant.parse(since),
                            timed,
                            PrimaryDocument.parse(after).map(next -> new Outage.End(Instant.parse(until), next))),
                    PrimaryDocument.parse(before),
                    lostBytes == null ? OptionalLong.empty() : OptionalLong.of(lostBytes),
                    Optional.ofNullable(lostTransactions)
                            .map(count ->
                                    new PrimaryChange.Transactions(count, Objects.requireNonNullElse(lostRows, ""))));
        }
    }

    static String write(List<Outage> outages) {
        return QuorumDocuments.write(
                new OutagesDocument(outages.stream().map(Row::of).toList()));
    }

    /** None for a text that is no such document: the next outage replaces it. */
    public static List<Outage> read(String text) {
        try {
            return QuorumDocuments.read(text, OutagesDocument.class).stream()
                    .flatMap(document -> document.outages.stream())
                    .limit(OutageLog.KEPT)
                    .map(Row::parse)
                    .toList();
        } catch (RuntimeException _) {
            return List.of();
        }
    }
}
