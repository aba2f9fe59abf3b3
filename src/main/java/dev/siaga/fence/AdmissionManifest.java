package dev.siaga.fence;

import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.LocalCity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchResources;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchResourcesBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.NamedRuleWithOperations;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBindingBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBindingSpecBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicySpec;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicySpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fence as {@code config/admission} installs it, carried by this build: what the API server should have. The policy that judges
 * Patroni, and a policy with its binding that keeps the API server watching the permits. Two texts are the same when they are once the API
 * server's defaults are filled in.
 */
public record AdmissionManifest(
        ValidatingAdmissionPolicy primacy,
        ValidatingAdmissionPolicy watch,
        ValidatingAdmissionPolicyBinding watchBinding,
        ValidatingAdmissionPolicy cloudNativePg) {
    static final String REVISION = "siaga.dev/revision";
    /** On what excludes a second primary: a deletion takes effect when no estate of the city is guarded by it any more. */
    static final String IN_FORCE = "siaga.dev/in-force";

    /** Of a binding: the label and the value by which the estate's Patroni was known when it was guarded. */
    static final String SCOPE = "siaga.dev/scope";

    private static final String RESOURCE = "/admission/primacy.yaml";

    private static final String OF_CLOUDNATIVEPG = "/cloudnativepg/admission.yaml";

    public static AdmissionManifest read(KubernetesClient client) {
        List<HasMetadata> objects = Stream.of(RESOURCE, OF_CLOUDNATIVEPG)
                .flatMap(file -> load(client, file).stream())
                .toList();
        return new AdmissionManifest(
                lasting(named(objects, Guard.POLICY, ValidatingAdmissionPolicy.class)),
                named(objects, Guard.WATCH, ValidatingAdmissionPolicy.class),
                named(objects, Guard.WATCH, ValidatingAdmissionPolicyBinding.class),
                lasting(named(objects, Guard.CLOUDNATIVEPG, ValidatingAdmissionPolicy.class)));
    }

    private static List<HasMetadata> load(KubernetesClient client, String resource) {
        try (InputStream text = AdmissionManifest.class.getResourceAsStream(resource)) {
            return client.load(text).items();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The policy that judges this city's engine. */
    public ValidatingAdmissionPolicy policyFor(LocalCity city) {
        return city.cloudNativePg() ? cloudNativePg : primacy;
    }

    /** The operator's to add: who only installs Siaga can remove it again. */
    private static ValidatingAdmissionPolicy lasting(ValidatingAdmissionPolicy policy) {
        return new ValidatingAdmissionPolicyBuilder(policy)
                .editMetadata()
                .withFinalizers(IN_FORCE)
                .endMetadata()
                .build();
    }

    private static <T extends HasMetadata> T named(List<HasMetadata> objects, String name, Class<T> type) {
        return objects.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .filter(object -> object.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(RESOURCE + " holds no " + type.getSimpleName()));
    }

    /** A later revision belongs to a newer operator, which answers for it: two versions must not undo each other's text. */
    public static boolean stands(ValidatingAdmissionPolicy present, ValidatingAdmissionPolicy wanted) {
        long own = revision(wanted);
        long found = revision(present);
        return found > own || found == own && defaulted(present.getSpec()).equals(defaulted(wanted.getSpec()));
    }

    public static boolean same(ValidatingAdmissionPolicyBinding one, ValidatingAdmissionPolicyBinding other) {
        return defaulted(one.getSpec()).equals(defaulted(other.getSpec()));
    }

    /** An estate's binding without its scope and spec: enough to remove it. */
    static ValidatingAdmissionPolicyBinding blankBinding(EstateKey key) {
        return new ValidatingAdmissionPolicyBindingBuilder()
                .withNewMetadata()
                .withName(key.bindingName())
                .withLabels(Map.of("app.kubernetes.io/managed-by", "siaga"))
                .withFinalizers(IN_FORCE)
                .endMetadata()
                .build();
    }

    /** What binds the policy to one estate: its namespace, its scope and its permit. */
    public static ValidatingAdmissionPolicyBinding binding(EstateKey key, LocalCity local) {
        return new ValidatingAdmissionPolicyBindingBuilder(blankBinding(key))
                .editMetadata()
                .withAnnotations(Map.of(SCOPE, local.members().toString()))
                .endMetadata()
                .withNewSpec()
                .withPolicyName(local.cloudNativePg() ? Guard.CLOUDNATIVEPG : Guard.POLICY)
                .withValidationActions("Deny")
                .withNewParamRef()
                .withName(key.permitName())
                .withNamespace(key.namespace())
                .withParameterNotFoundAction("Deny")
                .endParamRef()
                .withMatchResources(matched(key, local))
                .endSpec()
                .build();
    }

    /** A Cluster of CloudNativePG and its Lease have one name. Patroni's objects have its scope as a label. */
    private static MatchResources matched(EstateKey key, LocalCity local) {
        var matched = new MatchResourcesBuilder()
                .withNamespaceSelector(selector("kubernetes.io/metadata.name", key.namespace()));
        if (!local.cloudNativePg()) {
            return matched.withObjectSelector(selector(local.scopeLabel(), local.scope()))
                    .build();
        }
        return matched.addNewResourceRule()
                .withApiGroups("coordination.k8s.io", ClusterState.GROUP)
                .withApiVersions("*")
                .withOperations("CREATE", "UPDATE")
                .withResources("leases", ClusterState.PLURAL)
                .withResourceNames(local.scope())
                .endResourceRule()
                .build();
    }

    /** Whose Patroni a binding was made for; empty if somebody has removed that annotation. */
    static Optional<LocalCity.Scope> scope(ValidatingAdmissionPolicyBinding binding) {
        return Optional.ofNullable(binding.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(SCOPE))
                .flatMap(LocalCity.Scope::of);
    }

    private static LabelSelector selector(String label, String value) {
        return new LabelSelectorBuilder().addToMatchLabels(label, value).build();
    }

    /** Zero where there is none that can be read. */
    static long revision(HasMetadata object) {
        try {
            return Optional.ofNullable(object.getMetadata().getAnnotations())
                    .map(annotations -> annotations.get(REVISION))
                    .map(Long::valueOf)
                    .orElse(0L);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static ValidatingAdmissionPolicySpec defaulted(ValidatingAdmissionPolicySpec spec) {
        ValidatingAdmissionPolicySpec whole = new ValidatingAdmissionPolicySpecBuilder(spec).build();
        whole.setFailurePolicy(Optional.ofNullable(spec.getFailurePolicy()).orElse("Fail"));
        whole.setMatchConstraints(defaulted(spec.getMatchConstraints()));
        return whole;
    }

    private static ValidatingAdmissionPolicyBindingSpec defaulted(ValidatingAdmissionPolicyBindingSpec spec) {
        ValidatingAdmissionPolicyBindingSpec whole = new ValidatingAdmissionPolicyBindingSpecBuilder(spec).build();
        whole.setMatchResources(defaulted(spec.getMatchResources()));
        return whole;
    }

    private static MatchResources defaulted(MatchResources matched) {
        MatchResources whole = matched == null ? new MatchResources() : new MatchResourcesBuilder(matched).build();
        whole.setMatchPolicy(Optional.ofNullable(whole.getMatchPolicy()).orElse("Equivalent"));
        whole.setNamespaceSelector(
                Optional.ofNullable(whole.getNamespaceSelector()).orElseGet(LabelSelector::new));
        whole.setObjectSelector(Optional.ofNullable(whole.getObjectSelector()).orElseGet(LabelSelector::new));
        whole.getResourceRules().forEach(AdmissionManifest::scoped);
        whole.getExcludeResourceRules().forEach(AdmissionManifest::scoped);
        return whole;
    }

    private static void scoped(NamedRuleWithOperations rule) {
        rule.setScope(Optional.ofNullable(rule.getScope()).orElse("*"));
    }

    /** Ours over what is there, so that the write fails if somebody else writes first; other annotations stay. */
    public static ValidatingAdmissionPolicy over(ValidatingAdmissionPolicy present, ValidatingAdmissionPolicy wanted) {
        return new ValidatingAdmissionPolicyBuilder(present)
                .editMetadata()
                .addToAnnotations(Map.of(REVISION, Long.toString(revision(wanted))))
                .endMetadata()
                .withSpec(wanted.getSpec())
                .build();
    }
}
