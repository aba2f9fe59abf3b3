package dev.siaga.cli;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.api.v1alpha1.KeptCopy;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * The transactions that only an old primary had committed, as its guard has listed them from the kept WAL.
 *
 * @param transactions a ConfigMap may have room only for the first of them
 */
record LostTransactions(
        Long epoch,
        String context,
        String member,
        String folder,
        Long timeline,
        String expiresAt,
        LostTotals totals,
        List<Transaction> transactions) {
    static final String FILE = "transactions.json.gz";
    private static final int LONGEST = 64 << 20;
    private static final List<String> HEADINGS = List.of("XID", "COMMITTED", "TABLE", "INSERTED", "UPDATED", "DELETED");

    /** @param atLeast whether it may have changed more rows before the WAL that was read */
    record Transaction(long xid, String committedAt, List<Table> tables, boolean atLeast) {
        /** @param alike the tables of earlier ones: most transactions of an application change the same */
        static Transaction of(JsonNode listed, Map<List<Table>, List<Table>> alike) {
            return new Transaction(
                    listed.path("xid").asLong(),
                    listed.path("committedAt").asText(),
                    alike.computeIfAbsent(
                            listed.path("tables").valueStream().map(Table::of).toList(), same -> same),
                    listed.path("atLeast").asBoolean());
        }

        ObjectNode json() {
            ObjectNode json = JsonNodeFactory.instance
                    .objectNode()
                    .put("xid", xid)
                    .put("committedAt", committedAt)
                    .put("atLeast", atLeast);
            json.putArray("tables").addAll(tables.stream().map(Table::json).toList());
            return json;
        }

        Stream<List<String>> rows() {
            return (tables.isEmpty() ? List.of(new Table(null, 0, 0, 0)) : tables)
                    .stream()
                            .map(changed -> List.of(
                                    Words.or(xid),
                                    Words.or(committedAt),
                                    Words.or(changed.name()),
                                    LostTotals.rows(changed.inserted(), !atLeast),
                                    LostTotals.rows(changed.updated(), !atLeast),
                                    LostTotals.rows(changed.deleted(), !atLeast)));
        }
    }

    record Table(String name, long inserted, long updated, long deleted) {
        static Table of(JsonNode listed) {
            return new Table(
                    listed.path("name").asText(),
                    listed.path("inserted").asLong(),
                    listed.path("updated").asLong(),
                    listed.path("deleted").asLong());
        }

        ObjectNode json() {
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("name", name)
                    .put("inserted", inserted)
                    .put("updated", updated)
                    .put("deleted", deleted);
        }
    }

    /** @param whole whether the copy is known to have all that the old primary had */
    static LostTransactions read(Cluster cluster, KeptCopy copy, boolean whole) {
        Optional<ConfigMap> report =
                Optional.ofNullable(copy.report()).flatMap(name -> cluster.find(ConfigMap.class, name));
        List<Transaction> listed = Long.valueOf(0).equals(copy.transactions())
                ? List.of()
                : report.map(found -> found.getBinaryData().get(FILE))
                        .map(LostTransactions::unpack)
                        .orElseThrow(() -> unlisted(copy));
        LostTotals totals = report.map(found -> found.getData().get(LostTotals.FILE))
                .map(LostTotals::parse)
                .orElseGet(() -> LostTotals.of(listed, Optional.ofNullable(copy.transactions())));
        return new LostTransactions(
                copy.epoch(),
                cluster.context(),
                copy.member(),
                copy.name(),
                copy.timeline(),
                copy.expiresAt(),
                whole ? totals : totals.asLowerBound(),
                listed);
    }

    private static Problem unlisted(KeptCopy copy) {
        String where = "%s in the Pod %s".formatted(copy.name(), copy.member());
        return new Problem(
                copy.transactions() == null
                        ? "the WAL is kept in %s, but the guard script couldn't read it: run lost-transactions.py there"
                                .formatted(where)
                        : "%d transactions are listed in the file %s of %s, but in no ConfigMap: read that file, and let the Pod's account create ConfigMaps"
                                .formatted(copy.transactions(), FILE, where));
    }

    /** A full ConfigMap has more than 100,000 transactions. As one tree they wouldn't fit into the plugin's heap. */
    static List<Transaction> unpack(String base64) {
        var mapper = new ObjectMapper();
        mapper.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxDocumentLength(LONGEST)
                        .build());
        try (var text = new GZIPInputStream(
                        new ByteArrayInputStream(Base64.getDecoder().decode(base64)));
                JsonParser parser = mapper.createParser(text)) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                throw new IOException("no list");
            }
            List<Transaction> listed = new ArrayList<>();
            Map<List<Table>, List<Table>> alike = new HashMap<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                listed.add(Transaction.of(mapper.readTree(parser), alike));
            }
            return listed;
        } catch (IOException | IllegalArgumentException _) {
            throw new Problem("the ConfigMap with the transactions can't be read: read the file %s of the copy instead"
                    .formatted(FILE));
        }
    }

    /** Trees, because the native executable doesn't reflect on the plugin's classes. */
    void print(Output output, Supplier<Stream<String>> lines) {
        ObjectNode head = JsonNodeFactory.instance
                .objectNode()
                .put("epoch", epoch)
                .put("context", context)
                .put("member", member)
                .put("folder", folder)
                .put("timeline", timeline)
                .put("expiresAt", expiresAt)
                .setAll(totals.json());
        output.structured(head, "transactions", transactions.stream().map(Transaction::json), lines);
    }

    Stream<String> lines() {
        return Stream.concat(Stream.concat(above().stream(), table()), below().stream());
    }

    private List<String> above() {
        List<String> lines = new ArrayList<>();
        lines.add("%s in %s had committed %s that the primary%s lacks"
                .formatted(
                        Words.plain(member),
                        context,
                        (totals.allTransactions() ? "" : "at least ") + Words.count(totals.count(), "transaction"),
                        epoch == null ? "" : " of epoch " + epoch));
        lines.addAll(totals.lines());
        lines.add("");
        return lines;
    }

    private Stream<String> table() {
        return transactions.isEmpty()
                ? Stream.empty()
                : Columns.aligned(
                        HEADINGS.size(),
                        () -> Stream.concat(
                                Stream.of(HEADINGS), transactions.stream().flatMap(Transaction::rows)));
    }

    private List<String> below() {
        List<String> lines = new ArrayList<>();
        if (transactions.size() < totals.count()) {
            lines.add("These are the first %d. The file %s of the copy has the others."
                    .formatted(transactions.size(), FILE));
        }
        lines.add("The WAL of timeline %s is kept in %s until %s."
                .formatted(Words.or(timeline), Words.plain(folder), Words.or(expiresAt)));
        return lines;
    }
}
