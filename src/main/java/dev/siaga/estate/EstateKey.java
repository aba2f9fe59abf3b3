package dev.siaga.estate;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.operator.Refusals.Whose;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

/** Which estate: the namespace and name of its FailoverPolicy. */
public record EstateKey(String namespace, String policy) {
    /** What all estates keep at the quorum stands below it. */
    public static final String ROOT = "/siaga/";

    private static final int LONGEST_NAME = 253;
    private static final int EPOCH_DIGITS = 19;

    public static EstateKey of(FailoverPolicy policy) {
        return new EstateKey(
                policy.getMetadata().getNamespace(), policy.getMetadata().getName());
    }

    /** The prefix of everything this estate keeps at the quorum. */
    public String prefix() {
        return ROOT + namespace + "/" + policy + "/";
    }

    /**
     * The prefix of what the cities of this estate tell each other beside the matter of primacy. It lies outside of what is read several
     * times a second.
     */
    public String sharedPrefix() {
        return "/siaga-shared/" + namespace + "/" + policy + "/";
    }

    public String holderKey() {
        return prefix() + "holder";
    }

    public String epochKey() {
        return prefix() + "epoch";
    }

    public String beaconKey(String city) {
        return prefix() + "cities/" + city;
    }

    /** Padded, so that keys sort as their epochs do. */
    public String moveKey(long epoch) {
        String digits = Long.toString(epoch);
        return prefix() + "moves/" + "0".repeat(Math.max(0, EPOCH_DIGITS - digits.length())) + digits;
    }

    /** The Lease that is this estate's permit. */
    public String permitName() {
        return policy + "-primacy";
    }

    /** The binding of the admission policy; cluster-scoped, hence with the namespace, which has no dot: no two estates make one name. */
    public String bindingName() {
        String name = "siaga-primacy." + dotted();
        return name.length() <= LONGEST_NAME ? name : shortened(name);
    }

    private String dotted() {
        return namespace + "." + policy;
    }

    private String shortened(String name) {
        String whole = UUID.nameUUIDFromBytes(dotted().getBytes(StandardCharsets.UTF_8))
                .toString();
        String start = name.substring(0, LONGEST_NAME - whole.length() - 1);
        return start.replaceAll("[-.]+$", "") + "." + whole;
    }

    /** The labels of what Siaga makes for this estate. */
    public Map<String, String> labels() {
        return Map.of("app.kubernetes.io/managed-by", "siaga", "siaga.dev/policy", policy);
    }

    /** Whether an object has these labels. */
    public boolean marks(HasMetadata object) {
        Map<String, String> found = object.getMetadata().getLabels();
        return found != null && found.entrySet().containsAll(labels().entrySet());
    }

    /** Its policy tells what is refused. */
    public Whose whose() {
        return new Whose("FailoverPolicy", namespace, policy);
    }

    @Override
    public String toString() {
        return namespace + "/" + policy;
    }
}
