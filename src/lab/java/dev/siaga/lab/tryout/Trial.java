package dev.siaga.lab.tryout;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Applies manifests and says what became of them: whether they are right, and what they lead to. */
final class Trial {
    private static final Duration TO_BE_SEEN = Duration.ofSeconds(45);
    /** An operator that has nothing more to say for so long has said it. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    /** What is wrong only until the next object of the file is known. */
    private static final Duration TO_BE_CORRECTED = Duration.ofSeconds(10);

    private static final Duration TO_BE_SENT = Duration.ofSeconds(10);
    private static final Duration EVERY = Duration.ofMillis(250);

    private final TryCity city;
    private final KubernetesClient client;
    private final StringJoiner said = new StringJoiner("\n");
    private int wrong;

    Trial(TryCity city) {
        this.city = city;
        client = city.city().client();
    }

    /** How many objects were refused, aren't valid, or have a notice that wasn't sent. */
    int wrong() {
        return wrong;
    }

    /** What a reader wants to know of a file or folder. */
    String of(Path file) throws IOException, InterruptedException {
        var begun = Instant.now();
        var kubectl = city.city().kubectl();
        var manifests = NotificationsFile.manifests(file, kubectl, city.folder());
        var documents = Documents.of(manifests, kubectl);
        var madeUp = Surroundings.complete(city, documents);
        if (!madeUp.isEmpty()) {
            said.add("").add("Not in your file, so made up for this try:");
            madeUp.forEach(each -> said.add("  " + each));
        }
        var answer = kubectl.run("apply", Documents.kustomized(manifests) ? "-k" : "-f", manifests.toString());
        said.add("").add("kubectl apply says:").add(answer.output().indent(2).stripTrailing());
        var taken = documents.stream()
                .filter(document -> answer.output().lines().anyMatch(line -> line.startsWith(document.title() + " ")))
                .toList();
        wrong += answer.succeeded() ? 0 : Math.max(1, documents.size() - taken.size());
        var ours = taken.stream().filter(Document::ofSiaga).toList();
        if (!ours.isEmpty()) {
            var seen = look(ours);
            seen.forEach(this::tell);
            hints(seen);
            notices(ours, begun);
        }
        if (!manifests.equals(file)) {
            // Else every later incident would be told as this file says.
            kubectl.run("delete", "--wait=false", "-f", manifests.toString());
        }
        return said.toString();
    }

    /** Until the operator has looked at all of them, and has nothing more to say. */
    private Map<Document, Seen> look(List<Document> documents) {
        var end = Instant.now().plus(TO_BE_SEEN);
        var since = Instant.now();
        Map<Document, Seen> before = Map.of();
        while (true) {
            Map<Document, Seen> now = new LinkedHashMap<>();
            documents.forEach(document -> now.put(
                    document,
                    Seen.now(client, document.apiVersion(), document.kind(), document.namespace(), document.name())));
            if (!gist(now).equals(gist(before)) || now.values().stream().anyMatch(Seen::awaited)) {
                since = Instant.now();
            }
            var right = now.values().stream()
                    .allMatch(seen -> Judgement.mistake(seen.conditions()).isEmpty());
            if (Instant.now().isAfter(since.plus(right ? QUIET : TO_BE_CORRECTED))
                    || Instant.now().isAfter(end)) {
                return now;
            }
            before = now;
            LockSupport.parkNanos(EVERY.toNanos());
        }
    }

    private static List<String> gist(Map<Document, Seen> seen) {
        return seen.values().stream().map(Seen::gist).toList();
    }

    private void tell(Document document, Seen seen) {
        said.add("");
        if (!seen.lookedAt()) {
            wrong++;
            said.add("%s: NOT LOOKED AT by the operator within %d s: see logs/operator.log"
                    .formatted(document.title(), TO_BE_SEEN.toSeconds()));
            return;
        }
        var mistake = Judgement.mistake(seen.conditions());
        mistake.ifPresent(_ -> wrong++);
        said.add(document.title() + mistake.map(why -> ": WRONG: " + why).orElse(": valid"));
        seen.conditions().forEach(condition -> said.add("  " + Judgement.words(condition)));
    }

    private void hints(Map<Document, Seen> looked) {
        looked.entrySet().stream()
                .flatMap(each ->
                        Judgement.hint(each.getKey().kind(), each.getValue().conditions()).stream())
                .distinct()
                .forEach(hint -> said.add("").add(hint));
    }

    /** Of the incidents in the file, and of those that the operator has opened because of it. */
    private void notices(List<Document> documents, Instant begun) throws IOException, InterruptedException {
        var namespaces = documents.stream().map(Document::namespace).distinct().toList();
        var incidents = incidents(namespaces, documents, begun);
        for (var end = Instant.now().plus(TO_BE_SENT);
                incidents.stream().anyMatch(Seen::awaited) && Instant.now().isBefore(end);
                incidents = incidents(namespaces, documents, begun)) {
            LockSupport.parkNanos(EVERY.toNanos());
        }
        var caught = Caught.all();
        wrong += (int) incidents.stream()
                .filter(incident -> Caught.lacks(incident, caught))
                .count();
        var told = Stream.concat(
                        incidents.stream().flatMap(incident -> Caught.words(incident, caught).stream()),
                        namespaces.stream().flatMap(each -> Caught.levels(each, begun, caught).stream()))
                .toList();
        said.add("")
                .add(
                        told.isEmpty()
                                ? "Nobody would have been told of anything."
                                : "What would have been sent (nothing left this machine):");
        told.forEach(each -> said.add("  " + each.strip().replaceAll("\\R", "\n      ")));
    }

    private List<Seen> incidents(List<String> namespaces, List<Document> documents, Instant begun) {
        return namespaces.stream()
                .flatMap(namespace -> Seen.incidents(client, namespace).stream()
                        .filter(incident -> !incident.created().isBefore(begun.truncatedTo(ChronoUnit.SECONDS))
                                || documents.stream()
                                        .anyMatch(document -> document.is("Incident", incident.name())
                                                && document.namespace().equals(namespace))))
                .toList();
    }
}
