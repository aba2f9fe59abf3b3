package dev.siaga.adapter.agent;

import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import java.util.Map;

/** The transactions in a copy of WAL, as the files of the ConfigMap that {@code kubectl siaga lost} reads. */
public record LostList(Map<String, String> data, Map<String, String> binaryData) {
    static LostList parse(Fields answer) {
        return new LostList(file(answer, "data", "totals.json"), file(answer, "binaryData", "transactions.json.gz"));
    }

    private static Map<String, String> file(Fields answer, String part, String name) {
        return Map.of(
                name,
                answer.object("list")
                        .flatMap(list -> list.object(part))
                        .flatMap(files -> files.text(name))
                        .orElseThrow(() -> new MalformedAnswer("no " + name)));
    }
}
