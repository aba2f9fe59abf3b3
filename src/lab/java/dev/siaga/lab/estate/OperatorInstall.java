package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Layout;
import dev.siaga.lab.NewKinds;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Progress;
import dev.siaga.lab.Release;
import dev.siaga.lab.Template;
import dev.siaga.lab.maker.Maker;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs Siaga in every city the way a user does: the manifests of {@code config/}, then the estate's. */
public final class OperatorInstall {
    static final String NAMESPACE = "siaga-system";
    static final String POLICY_NAME = "orders/orders";
    private static final Template OPERATOR = Template.read("src/test/resources/lab/siaga/city.yaml");
    private static final Template POLICY = Template.read("src/test/resources/lab/siaga/policy.yaml");
    private static final Template SHORT_TIMEOUTS = Template.read("src/test/resources/lab/siaga/short-timeouts.yaml");
    private static final Template SERVICES = Template.read("src/test/resources/lab/siaga/services.yaml");
    private static final Template CAPACITY = Template.read("src/test/resources/lab/siaga/capacity.yaml");
    private static final Template REPORTING = Template.read("src/test/resources/lab/siaga/reporting.yaml");
    private static final Template CITY = Template.read("src/test/resources/lab/siaga/citycluster.yaml");

    private OperatorInstall() {}

    /** Applies everything, and waits until the operators run and the first city holds primacy under a permit. */
    public static void deploy(Estate estate, Progress progress) {
        var lab = estate.lab();
        lab.everyCity().parallelStream().forEach(city -> install(lab, estate.maker(), city));
        lab.quorum().giveUsers(POLICY_NAME);
        lab.everyCity().parallelStream().forEach(city -> awaitReplicas(lab, city));
        progress.say("Siaga: " + lab.layout().operators() + " of it run in each city");
        awaitAdoption(lab, progress);
    }

    static void awaitAdoption(Lab lab, Progress progress) {
        var policies = new Policies(lab);
        var first = lab.everyCity().getFirst();
        Patience.until(
                "a holder of primacy, known in every city", Duration.ofSeconds(90), () -> policies.isSettled(first));
        progress.say("Siaga: " + first + " holds primacy, " + policies.summary());
    }

    private static void install(Lab lab, Maker maker, City city) {
        giveCertificates(lab, city);
        applyOperator(lab, lab.layout(), city);
        awaitKinds(lab.city(city.name()).client());
        applyEstate(lab, maker, city);
    }

    private static void applyOperator(Lab lab, Layout layout, City city) {
        lab.applyManifests(city.name(), operator(lab, layout, city));
    }

    /** Writes a city's overlay of Siaga. */
    static Path operator(Lab lab, Layout layout, City city) {
        return OPERATOR.overlay(lab.overlayFolder(city, "siaga"), wordsOfOperator(lab, layout, city));
    }

    /** Applies the estate's policy and its CityClusters in one city. */
    static void applyEstate(Lab lab, City city) {
        applyEstate(lab, Maker.MANIFESTS, city);
    }

    static void applyEstate(Lab lab, Maker maker, City city) {
        lab.applyManifests(city.name(), estate(lab, maker, lab.overlayFolder(city, "estate.yaml")));
    }

    /** Applies them again with the service {@code api}, once it runs: users are Siaga's from now on. */
    public static void declareServices(Lab lab) {
        declare(lab, SERVICES);
    }

    /** The same with the cities' capacity. */
    static void declareServicesAndCapacity(Lab lab) {
        declare(lab, SERVICES, CAPACITY);
    }

    /** The same with their reporting databases, too. */
    public static void declareServicesAndReporting(Lab lab) {
        declare(lab, SERVICES, CAPACITY, REPORTING);
    }

    private static void declare(Lab lab, Template... parts) {
        lab.everyCity().parallelStream()
                .forEach(city -> lab.applyManifests(
                        city.name(),
                        estate(lab, Maker.MANIFESTS, lab.overlayFolder(city, "served-estate.yaml"), parts)));
    }

    private static Map<String, String> wordsOfOperator(Lab lab, Layout layout, City city) {
        var quorum = Stream.concat(Stream.of(city), city.nearest(layout.places()).stream())
                .map(each -> "https://" + each.quorumName() + ":2479")
                .collect(Collectors.joining(","));
        return Map.of(
                "city",
                city.name(),
                "quorum",
                quorum,
                "base",
                OPERATOR.folder()
                        .relativize(layout.release().root().resolve("config/base"))
                        .toString(),
                "tag",
                layout.release().tag(),
                "replicas",
                Integer.toString(layout.operators()),
                "settings",
                layout.settings().entrySet().stream()
                        .map(setting -> "\n      - " + setting)
                        .collect(Collectors.joining()));
    }

    /** Writes the estate's manifests. */
    static Path estate(Lab lab, Maker maker, Path file, Template... parts) {
        var cities = lab.everyCity();
        var text = POLICY.filled(Map.of(
                        "cities", names(cities), "first", cities.getFirst().name()))
                + optionalFields(lab.layout(), maker)
                + lab.layout().witness().map("  witness: %s\n"::formatted).orElse("")
                + cities.stream()
                        .map(city -> CITY.filled(wordsOf(lab, maker, city, parts)))
                        .collect(Collectors.joining());
        try {
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String optionalFields(Layout layout, Maker maker) {
        boolean cloudNativePg = maker.name().equals("cloudnativepg");

        var timing = layout.defaultPolicy() && !cloudNativePg ? "" : "  " + maker.timing() + "\n";
        return timing + (layout.defaultPolicy() ? "" : SHORT_TIMEOUTS.filled(Map.of()));
    }

    private static Map<String, String> wordsOf(Lab lab, Maker maker, City city, Template... parts) {
        var number = Integer.toString(city.number());
        return Map.of(
                "city",
                city.name(),
                "number",
                number,
                "database",
                maker.database(city),
                "slot",
                maker.keepsSlots() ? ", slot: siaga_" + city : "",
                "nearest",
                names(lab.others(city)),
                "services",
                Stream.of(parts)
                        .map(part -> part.filled(Map.of("number", number)))
                        .collect(Collectors.joining()));
    }

    private static String names(List<City> cities) {
        return cities.stream().map(City::name).collect(Collectors.joining(", "));
    }

    /** Makes the operator's namespace, and in it the Secrets with which it signs in to the quorum. */
    public static void giveCertificates(Lab lab, City city) {
        giveCertificates(lab, city, NAMESPACE);
        lab.city(city.name())
                .client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("siaga-quorum-user")
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .withData(Map.of(
                                "password", base64(quorumFolder(lab, city).resolve("password"))))
                        .build())
                .serverSideApply();
    }

    /** Makes a namespace, and in it the Secret with which its Pods sign in to the quorum. */
    static void giveCertificates(Lab lab, City city, String namespace) {
        var client = lab.city(city.name()).client();
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .serverSideApply();
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("siaga-quorum")
                        .withNamespace(namespace)
                        .endMetadata()
                        .withType("kubernetes.io/tls")
                        .withData(certificates(quorumFolder(lab, city)))
                        .build())
                .serverSideApply();
    }

    private static Path quorumFolder(Lab lab, City city) {
        return lab.city(city.name()).quorumCredentials();
    }

    private static Map<String, String> certificates(Path folder) {
        return Map.of(
                "ca.crt", base64(folder.resolve("ca.crt")),
                "tls.crt", base64(folder.resolve("client.crt")),
                "tls.key", base64(folder.resolve("client.key")));
    }

    private static String base64(Path file) {
        try {
            return Base64.getEncoder().encodeToString(Files.readString(file).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitKinds(KubernetesClient client) {
        for (String kind : new String[] {"failoverpolicies", "cityclusters", "serviceslos"}) {
            client.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName(kind + ".siaga.dev")
                    .waitUntilCondition(NewKinds::established, 30, TimeUnit.SECONDS);
        }
    }

    /** From now on each city has the replicas and settings of this layout. */
    static void fit(Lab lab, Layout layout) {
        lab.everyCity().parallelStream().forEach(city -> applyOperator(lab, layout, city));
        lab.everyCity().parallelStream().forEach(city -> awaitReplicas(lab, city));
    }

    /** Applies the overlay of a release in one city, and waits until it has rolled out. */
    static void rollOut(Lab lab, Release release, City city) {
        applyOperator(lab, lab.layout().with(release), city);
        awaitReplicas(lab, city);
    }

    private static void awaitReplicas(Lab lab, City city) {
        Patience.until(
                "all replicas of Siaga to be ready in " + city, Duration.ofSeconds(120), () -> isWhole(lab, city));
    }

    /** Whether a city's Deployment has rolled out and all its replicas are ready. */
    public static boolean isWhole(Lab lab, City city) {
        var deployment = lab.city(city.name())
                .client()
                .apps()
                .deployments()
                .inNamespace(NAMESPACE)
                .withName("siaga")
                .get();
        var status = deployment.getStatus();
        var replicas = deployment.getSpec().getReplicas();
        return Objects.equals(
                        status.getObservedGeneration(), deployment.getMetadata().getGeneration())
                && Objects.equals(status.getReadyReplicas(), replicas)
                && Objects.equals(status.getUpdatedReplicas(), replicas)
                && Objects.equals(status.getReplicas(), replicas);
    }
}
