package dev.siaga.estate;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.operator.Shard;
import dev.siaga.operator.ShardChange;
import dev.siaga.operator.ShardSettings;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Which estates and namespaces belong to this shard. The label of a Namespace only says what is wanted. An estate
 * leaves its shard when the next one has written its name into the policy, which it does once it renews the permit.
 */
@Singleton
public class Shards {
    private final ShardSettings settings;
    private final NamespaceLabels labels;
    private final Consumer<ShardChange> listener;

    /** By namespace. */
    private final Map<String, Shard> owners = new ConcurrentHashMap<>();

    private final Map<String, Boolean> announced = new ConcurrentHashMap<>();

    /** The uids of the policies that this replica is taking over. */
    private final Set<String> incoming = ConcurrentHashMap.newKeySet();

    @Inject
    Shards(ShardSettings settings, NamespaceLabels labels, Event<ShardChange> changes) {
        this(settings, labels, (Consumer<ShardChange>) changes::fire);
    }

    public Shards(ShardSettings settings, NamespaceLabels labels, Consumer<ShardChange> listener) {
        this.settings = settings;
        this.labels = labels;
        this.listener = listener;
    }

    /** @param changed is given each namespace whose label has changed */
    void start(Consumer<String> changed) {
        labels.start(changed);
    }

    public void findOthers() {
        labels.findShards(own());
    }

    public Shard own() {
        return settings.shard();
    }

    public int maxEstates() {
        return settings.maxEstates();
    }

    public Optional<Shard> label(String namespace) {
        return labels.label(namespace);
    }

    /** Whether this shard reconciles the resources of a namespace. */
    public boolean isResponsible(String namespace) {
        return owners.getOrDefault(namespace, labels.assigned(namespace)).equals(own());
    }

    /** Whether the policy's namespace should be in this shard. */
    public boolean isAssigned(FailoverPolicy policy) {
        return labels.assigned(policy.getMetadata().getNamespace()).equals(own());
    }

    /** Empty for a new estate. One that was adopted without an annotation is in the default shard. */
    public static Optional<Shard> owner(FailoverPolicy policy) {
        return annotation(policy).or(() -> Optional.of(Shard.DEFAULT).filter(_ -> isAdopted(policy)));
    }

    /** By the status, which the policy's editors can't write. */
    static boolean isAdopted(FailoverPolicy policy) {
        return Optional.ofNullable(policy.getStatus())
                .map(FailoverPolicyStatus::epoch)
                .isPresent();
    }

    private static Optional<Shard> annotation(FailoverPolicy policy) {
        return Optional.ofNullable(policy.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(Shard.KEY))
                .map(Shard::new);
    }

    /** Whether the estate is in this shard. The default shard needs no annotation for that. */
    public boolean owns(FailoverPolicy policy) {
        return owner(policy).map(own()::equals).orElseGet(() -> own().isDefault() && isAssigned(policy));
    }

    /**
     * Whether this replica polls an estate and renews its permit. One that runs isn't dropped because somebody has
     * removed the annotation, as {@code kubectl replace} does.
     */
    boolean runs(FailoverPolicy policy, boolean running) {
        return owns(policy)
                || isIncoming(policy)
                || running && annotation(policy).isEmpty() && (own().isDefault() || isAssigned(policy));
    }

    public boolean isIncoming(FailoverPolicy policy) {
        return incoming.contains(policy.getMetadata().getUid());
    }

    /** Answers whether that is a change. */
    boolean incoming(FailoverPolicy policy, boolean is) {
        String uid = policy.getMetadata().getUid();
        return is ? incoming.add(uid) : incoming.remove(uid);
    }

    /** @param policy the one that counts in this namespace */
    void update(String namespace, Optional<FailoverPolicy> policy) {
        policy.flatMap(Shards::owner)
                .ifPresentOrElse(owner -> owners.put(namespace, owner), () -> owners.remove(namespace));
    }

    /** Tells the reconcilers if the responsibility for a namespace has changed since the last call. */
    void announce(String namespace) {
        boolean responsible = isResponsible(namespace);
        if (!Objects.equals(responsible, announced.put(namespace, responsible))) {
            listener.accept(new ShardChange(namespace, responsible));
        }
    }
}
