package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.authorization.v1.ResourceRule;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectRulesReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectRulesReviewStatus;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** What the operator may do in a namespace of that which {@code config/rbac} wants it to may where estates are. */
@Singleton
public class EstateRights {
    /** The ClusterRole, and the file that has it first. */
    public static final String ROLE = "siaga";

    private static final String MANIFEST = "/rbac/cluster-role.yaml";
    private static final String ALL = "*";
    private static final int SHOWN = 5;

    private final KubernetesClient client;
    private final String operators;
    private volatile List<PolicyRule> needed;

    EstateRights(KubernetesClient client, @ConfigProperty(name = "siaga.namespace") String operators) {
        this.client = client;
        this.operators = operators;
    }

    /** The command by which an administrator lets the operator of this namespace work in that of an estate. */
    public static String grant(String namespace, String operators) {
        return "kubectl -n %s create rolebinding siaga-estates --clusterrole=%s --serviceaccount=%s:siaga"
                .formatted(namespace, ROLE, operators);
    }

    /** The same for this operator. */
    public String grant(String namespace) {
        return grant(namespace, operators);
    }

    /** What is missing, with the command that grants it. Nothing as well where the API server can't list all rights. */
    public Optional<String> missing(String namespace) {
        SubjectRulesReviewStatus status = client.authorization()
                .v1()
                .selfSubjectRulesReview()
                .create(new SelfSubjectRulesReviewBuilder()
                        .withNewSpec()
                        .withNamespace(namespace)
                        .endSpec()
                        .build())
                .getStatus();
        List<String> missing =
                Boolean.TRUE.equals(status.getIncomplete()) ? List.of() : missing(needed(), status.getResourceRules());
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("the operator may not %s%s: %s"
                        .formatted(
                                missing.stream().limit(SHOWN).collect(Collectors.joining(", ")),
                                missing.size() > SHOWN ? ", and %d more".formatted(missing.size() - SHOWN) : "",
                                grant(namespace)));
    }

    static List<String> missing(List<PolicyRule> needed, List<ResourceRule> given) {
        return needed.stream()
                .flatMap(rule -> rule.getApiGroups().stream()
                        .flatMap(group -> rule.getResources().stream()
                                .flatMap(resource -> rule.getVerbs().stream()
                                        .filter(verb -> given.stream()
                                                .noneMatch(g -> reaches(g, rule) && gives(g, group, resource, verb)))
                                        .map(verb -> verb + " " + resource))))
                .toList();
    }

    /** A rule without names is for all objects. */
    private static boolean reaches(ResourceRule given, PolicyRule needed) {
        List<String> names = needed.getResourceNames();
        return given.getResourceNames().isEmpty()
                || !names.isEmpty() && given.getResourceNames().containsAll(names);
    }

    private static boolean gives(ResourceRule rule, String group, String resource, String verb) {
        return names(rule.getVerbs(), verb)
                && names(rule.getApiGroups(), group)
                && names(rule.getResources(), resource);
    }

    private static boolean names(List<String> given, String wanted) {
        return given.contains(wanted) || given.contains(ALL);
    }

    /** Read from the manifest once. */
    private List<PolicyRule> needed() {
        List<PolicyRule> known = needed;
        if (known == null) {
            known = read();
            needed = known;
        }
        return known;
    }

    private List<PolicyRule> read() {
        try (InputStream text = EstateRights.class.getResourceAsStream(MANIFEST)) {
            return client.load(text).items().stream()
                    .filter(ClusterRole.class::isInstance)
                    .map(ClusterRole.class::cast)
                    .filter(role -> role.getMetadata().getName().equals(ROLE))
                    .flatMap(role -> role.getRules().stream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
