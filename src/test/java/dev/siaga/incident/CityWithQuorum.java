package dev.siaga.incident;

import static dev.siaga.incident.OperatorProcess.soon;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.wire.Validity;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.lab.SingleCity;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A city for a packaged operator that a real quorum answers, over mutual TLS. */
final class CityWithQuorum implements AutoCloseable {
    private final SingleCity city;
    private final OperatorProcess operator;
    private final Path certificates;

    CityWithQuorum(Path folder) throws IOException {
        city = SingleCity.startWithQuorum(folder);
        city.prepareForOperator();
        certificates = Files.createDirectories(folder.resolve("certificates"));
        mount();
        operator = new OperatorProcess(city, folder);
    }

    /** Not started. */
    OperatorProcess operator() {
        return operator;
    }

    /** What tells an operator where its quorum is. */
    List<String> settings() {
        return List.of(
                "-Dsiaga.certificates=" + certificates,
                "-Dsiaga.quorum.endpoints=" + String.join(",", SingleCity.quorumEndpoints()));
    }

    void renewQuorumAuthority() {
        city.renewQuorumAuthority();
    }

    /** Gives the operator the certificates that were issued last, as a kubelet does when the Secret has changed. */
    void mount() throws IOException {
        Path issued = city.quorumCredentials();
        Files.copy(issued.resolve("ca.crt"), certificates.resolve("ca.crt"), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(issued.resolve("client.crt"), certificates.resolve("tls.crt"), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(issued.resolve("client.key"), certificates.resolve("tls.key"), StandardCopyOption.REPLACE_EXISTING);
    }

    /** The estate of the samples, in the namespace that they name. */
    void applyEstate() {
        city.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("orders")
                        .endMetadata()
                        .build())
                .create();
        city.applyManifests("config/samples/estate.yaml");
    }

    void awaitQuorum(String reachable) {
        soon(() -> assertEquals(reachable, quorumReachable().getStatus()));
    }

    /** Until the operator's metrics tell when these certificates end, as they are mounted now. */
    void awaitEndsTold() {
        Map.of("quorum-authority", "ca.crt", "quorum-client", "tls.crt")
                .forEach((certificate, file) -> soon(() -> assertEquals(
                        Validity.ofChain(Files.readString(certificates.resolve(file)))
                                .map(Validity::until),
                        endTold(certificate))));
    }

    private Optional<Instant> endTold(String certificate) throws IOException, InterruptedException {
        String row = "siaga_certificate_not_after_timestamp_seconds{certificate=\"%s\"".formatted(certificate);
        return operator.metrics()
                .lines()
                .filter(line -> line.startsWith(row))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' '))))
                .map(seconds -> Instant.ofEpochSecond(seconds.longValue()))
                .findFirst();
    }

    String quorumMessage() {
        return quorumReachable().getMessage();
    }

    private Condition quorumReachable() {
        return city
                .client()
                .resources(FailoverPolicy.class)
                .inNamespace("orders")
                .withName("orders")
                .get()
                .getStatus()
                .conditions()
                .stream()
                .filter(condition -> condition.getType().equals("QuorumReachable"))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        operator.close();
        city.close();
    }
}
