package dev.siaga.lab.estate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.lab.City;
import dev.siaga.lab.Command;
import dev.siaga.lab.Flux;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Progress;
import dev.siaga.lab.Tools;
import dev.siaga.lab.maker.Maker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has Flux install the database, Siaga and the estate's manifests from Git. Each city has a folder and a Kustomization for each of them. */
final class EstateInGit implements AutoCloseable {
    /** In the order of their installation. */
    enum Part {
        DATABASE("10s"),
        /** Its CRDs take seconds of processor time at each reconciliation. */
        SIAGA("10m"),
        ESTATE("10s");

        private final String interval;

        Part(String interval) {
            this.interval = interval;
        }

        String in(City city) {
            return name().toLowerCase(Locale.ROOT) + "-" + city;
        }
    }

    private static final String MANIFESTS = "manifests.yaml";

    private final Lab lab;
    private final Flux flux;

    /** The last city holds Flux's resources. */
    EstateInGit(Lab lab) throws IOException {
        this.lab = lab;
        var hub = lab.city(lab.everyCity().getLast().name());
        flux = Flux.start(hub.client(), hub.kubeconfig(), lab.runFolder().resolve("flux"), lab.logs());
    }

    Flux flux() {
        return flux;
    }

    /** Returns when the first city holds the primary role. Only the database's own operator and the quorum's Secrets don't come from Git. */
    Estate install(Maker maker, Progress progress) {
        lab.everyCity().parallelStream().forEach(city -> prepare(maker, city));
        label("first");
        flux.push("Install the estate");
        add(Part.DATABASE);
        awaitReady(Part.DATABASE);
        Estate estate = Estate.deployedByOthers(lab, maker, progress);
        add(Part.SIAGA);
        lab.quorum().giveUsers(OperatorInstall.POLICY_NAME);
        awaitReady(Part.SIAGA);
        // The Namespace existed before, for the quorum's Secret. Flux takes its fields over only at the second
        // reconciliation.
        lab.everyCity().forEach(city -> flux.reconcile(Part.SIAGA.in(city)));
        add(Part.ESTATE);
        OperatorInstall.awaitAdoption(lab, progress);
        awaitReady(Part.ESTATE);
        return estate;
    }

    private void prepare(Maker maker, City city) {
        List<Path> manifests = maker.manifests(city, lab.everyCity(), lab.overlayFolder(city, "estate"));
        var siaga = new ArrayList<>(List.of(OperatorInstall.operator(lab, lab.layout(), city)));
        for (Path before : manifests.subList(0, manifests.size() - 1)) {
            if (before.startsWith(Tools.repository().resolve("config"))) {
                siaga.add(before);
            } else {
                lab.applyManifests(city.name(), before);
            }
        }
        write(Part.DATABASE, city, List.of(manifests.getLast()));
        write(Part.SIAGA, city, siaga);
        write(Part.ESTATE, city, List.of(OperatorInstall.estate(lab, maker, lab.overlayFolder(city, "estate.yaml"))));
        OperatorInstall.giveCertificates(lab, city);
        flux.connect(city, lab.city(city.name()).kubeconfig());
    }

    private void write(Part part, City city, List<Path> manifests) {
        String text = manifests.stream()
                .map(manifest -> rendered(city, manifest))
                .collect(Collectors.joining("\n---\n", "", "\n"));
        flux.git().write(part.in(city), MANIFESTS, text);
    }

    /** The lab's overlays refer to folders that aren't in the repository. */
    private String rendered(City city, Path manifest) {
        if (!Files.isDirectory(manifest)) {
            return read(manifest);
        }
        Path file = lab.overlayFolder(city, "rendered.yaml");
        Command.run(lab.tools().kubectl().toString(), "kustomize", manifest.toString(), "--output", file.toString());
        return read(file);
    }

    private void add(Part part) {
        lab.everyCity().forEach(city -> flux.add(part.in(city), city, spec -> spec.put("interval", part.interval)));
    }

    private void awaitReady(Part part) {
        lab.everyCity().forEach(city -> flux.awaitReady(part.in(city)));
    }

    List<String> kustomizations() {
        return Stream.of(Part.values())
                .flatMap(part -> lab.everyCity().stream().map(part::in))
                .toList();
    }

    /** With the next commit every object gets this label. Flux writes only objects that differ. */
    void label(String release) {
        kustomizations()
                .forEach(folder -> flux.git().write(folder, "kustomization.yaml", """
                resources: [%s]
                labels: [{pairs: {lab.siaga.dev/release: %s}}]
                """.formatted(MANIFESTS, release)));
    }

    /** Commits a change of one folder's manifests, and waits until Flux has applied it. Answers the text from before. */
    String change(Part part, City city, UnaryOperator<String> change) {
        String before = read(flux.git().file(part.in(city), MANIFESTS));
        String after = change.apply(before);
        if (after.equals(before)) {
            throw new IllegalArgumentException("this changes nothing in " + part.in(city));
        }
        flux.git().write(part.in(city), MANIFESTS, after);
        flux.push("Change " + part.in(city));
        flux.awaitReady(part.in(city));
        return before;
    }

    /** The objects that Flux has created or changed, by its log from one line on. */
    List<String> written(int from) {
        return log(from)
                .flatMap(line -> line.path("output").propertyStream())
                .filter(object -> !object.getValue().asText().equals("unchanged"))
                .map(object -> object.getKey() + " " + object.getValue().asText())
                .toList();
    }

    /** The reconciliations that have failed, by the same. */
    List<String> failures(int from) {
        return log(from)
                .filter(line -> line.path("msg").asText().startsWith("Reconciliation failed"))
                .map(line ->
                        line.path("name").asText() + ": " + line.path("error").asText())
                .toList();
    }

    private Stream<JsonNode> log(int from) {
        return flux.log().stream().skip(from);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        flux.close();
    }
}
