package dev.siaga.adapter.patroni;

import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.rules.watch.comparison.MemberFacts;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads what Patroni knows of the facts by which cities are compared. */
final class FactsAnswer {
    private FactsAnswer() {}

    static MemberFacts parse(byte[] body) {
        Fields answer = Fields.parse(body);
        Map<String, String> pending = PendingRestart.settings(answer).stream()
                .collect(Collectors.toMap(PendingRestart.Setting::name, PendingRestart.Setting::wanted));
        return new MemberFacts(
                (int) answer.number("server_version").orElseThrow(() -> new MalformedAnswer("no server_version")),
                pending,
                Optional.empty());
    }
}
