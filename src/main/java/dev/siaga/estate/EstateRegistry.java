package dev.siaga.estate;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Uids;
import dev.siaga.operator.Watched;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * The estates this replica keeps, made from the policies and cities it watches itself: a replica that doesn't lead runs no reconciler, but
 * renews primacy all the same.
 */
@Singleton
public class EstateRegistry {
    private static final Logger LOG = Logger.getLogger(EstateRegistry.class);

    private final KubernetesClient client;
    private final List<EstateFollower> followers;
    private final Shards shards;
    private final City self;
    private final OperatorClock clock;
    private final Map<EstateKey, EstateState> estates = new ConcurrentHashMap<>();
    private final Set<EstateKey> refused = ConcurrentHashMap.newKeySet();
    private final Set<String> retired = ConcurrentHashMap.newKeySet();
    private final Map<EstateKey, String> unusable = new ConcurrentHashMap<>();
    /** The uid of the policy that was taken up under each name. The watch may hold the next one already. */
    private final Map<EstateKey, String> owners = new ConcurrentHashMap<>();

    private volatile Optional<Watched<FailoverPolicy>> policies = Optional.empty();
    private volatile Optional<Watched<CityCluster>> cities = Optional.empty();

    public EstateRegistry(
            KubernetesClient client,
            @All List<EstateFollower> followers,
            Shards shards,
            OperatorClock clock,
            @ConfigProperty(name = "siaga.city") String city) {
        this.client = client;
        this.followers = followers;
        this.shards = shards;
        this.clock = clock;
        this.self = new City(city);
    }

    /** Blocks until both kinds are listed once, however long the API server takes: an operator that gave up would begin again no sooner. */
    public void start() {
        shards.start(this::refreshAll);
        cities = Optional.of(listed(CityCluster.class, this::changed));
        policies = Optional.of(listed(FailoverPolicy.class, this::deleted));
        policiesOfAllShards().forEach(this::changed);
    }

    private <T extends HasMetadata> Watched<T> listed(Class<T> kind, Consumer<T> deleted) {
        return new Watched<>(client.resources(kind).inAnyNamespace(), Watched.handler(this::changed, deleted))
                .awaitListed();
    }

    private void changed(HasMetadata object) {
        refreshAll(object.getMetadata().getNamespace());
    }

    private void deleted(FailoverPolicy policy) {
        forget(EstateKey.of(policy), policy.getMetadata().getUid());
        changed(policy);
    }

    public City self() {
        return self;
    }

    public Collection<EstateState> all() {
        return estates.values();
    }

    public Optional<EstateState> find(EstateKey key) {
        return Optional.ofNullable(estates.get(key));
    }

    /** The one estate of a namespace that lists this city. */
    public Optional<EstateView> withCity(String namespace, City city) {
        return in(policies, namespace)
                .flatMap(policy -> find(EstateKey.of(policy)).stream())
                .filter(e -> e.estate().cities().contains(city))
                .map(EstateView.class::cast)
                .findFirst();
    }

    /** The CityCluster of this city in an estate, with the status it was last seen with. */
    public Optional<CityCluster> ownCluster(EstateKey key) {
        return cluster(key, self);
    }

    /** The CityCluster of any city. */
    public Optional<CityCluster> cluster(EstateKey key, City city) {
        return cities.flatMap(known -> known.find(key.namespace(), city.name()));
    }

    public Shards shards() {
        return shards;
    }

    /** The policies that this shard is responsible for, also those that can't be worked with. */
    public List<FailoverPolicy> policies() {
        return policiesOfAllShards().stream()
                .filter(policy -> shards.isResponsible(policy.getMetadata().getNamespace()))
                .toList();
    }

    /** Begins or ends the takeover of an estate from another shard. Meanwhile both renew its permit. */
    public void incoming(FailoverPolicy policy, boolean is) {
        if (shards.incoming(policy, is)) {
            refreshAll(policy.getMetadata().getNamespace());
        }
    }

    public List<FailoverPolicy> policiesOfAllShards() {
        return policies.flatMap(Watched::all).orElse(List.of());
    }

    /** Why a policy can't be worked with: names the field and the remedy. */
    public Optional<String> unusable(EstateKey key) {
        return Optional.ofNullable(unusable.get(key));
    }

    /** Whether the policy of this name is another one here: one of the two was deleted, and a watch is behind. */
    public boolean knowsAnother(FailoverPolicy policy) {
        return otherOwner(policy).isPresent()
                || policies.flatMap(known -> known.find(
                                policy.getMetadata().getNamespace(),
                                policy.getMetadata().getName()))
                        .filter(known -> Uids.differ(known, policy))
                        .isPresent();
    }

    private Optional<String> otherOwner(FailoverPolicy policy) {
        return Optional.ofNullable(owners.get(EstateKey.of(policy)))
                .filter(uid -> !uid.equals(policy.getMetadata().getUid()));
    }

    /** The policy is being deleted and its estate is handed back: it isn't taken up again under this uid. */
    public void retire(EstateKey key, String uid) {
        retired.add(uid);
        forget(key, uid);
    }

    /** With the lock: the other watch may have read this policy just now, and would take it up again. */
    private synchronized void forget(EstateKey key, String uid) {
        if (!uid.equals(owners.get(key))) {
            return;
        }
        stop(key);
        owners.remove(key);
    }

    private void stop(EstateKey key) {
        refused.remove(key);
        unusable.remove(key);
        estates.computeIfPresent(key, (_, estate) -> {
            estate.stop();
            estate.memory().end();
            followers.forEach(follower -> follower.leave(key, estate.local()));
            return null;
        });
    }

    /** Both watches call this. If one read a policy before it had the lock, it could undo the other's newer one. */
    private synchronized void refreshAll(String namespace) {
        if (policies.isPresent()) {
            shards.update(
                    namespace,
                    in(policies, namespace).filter(policy -> !isSecond(policy)).findFirst());
            in(policies, namespace).forEach(this::refresh);
            shards.announce(namespace);
        }
    }

    private synchronized void refresh(FailoverPolicy policy) {
        EstateKey key = EstateKey.of(policy);
        otherOwner(policy).ifPresent(deleted -> forget(key, deleted));
        owners.put(key, policy.getMetadata().getUid());
        boolean runs = shards.runs(policy, estates.containsKey(key));
        if (!runs) {
            stop(key);
            if (!shards.isResponsible(key.namespace())) {
                return;
            }
        }
        EstateMapping.Mapped mapped = secondInNamespace(policy)
                .<EstateMapping.Mapped>map(EstateMapping.Mapped.Unusable::new)
                .orElseGet(() -> EstateMapping.map(policy, citiesOf(key.namespace()), self));
        switch (mapped) {
            case EstateMapping.Mapped.Usable usable -> {
                unusable.remove(key);
                if (runs && admits(policy)) {
                    refused.remove(key);
                    adopt(key, policy, usable);
                } else if (runs) {
                    refused.add(key);
                }
            }
            case EstateMapping.Mapped.Unusable bad -> {
                refused.remove(key);
                if (!bad.message().equals(unusable.put(key, bad.message()))) {
                    LOG.warnf("estate=%s unusable: %s", key, bad.message());
                }
            }
        }
    }

    /**
     * The limit never stops an estate that runs or was adopted. Any other needs room and the label of its namespace,
     * whatever its annotation says: the policy's editors can write that.
     */
    private boolean admits(FailoverPolicy policy) {
        return estates.containsKey(EstateKey.of(policy))
                || Shards.isAdopted(policy)
                || shards.isIncoming(policy)
                || shards.isAssigned(policy) && room() > 0;
    }

    /** How many more estates this shard accepts. Adopted ones count also before this replica has started them. */
    public long room() {
        return shards.maxEstates()
                - policiesOfAllShards().stream()
                        .filter(policy -> estates.containsKey(EstateKey.of(policy))
                                || shards.isIncoming(policy)
                                || shards.owns(policy) && Shards.isAdopted(policy))
                        .count();
    }

    /** Whether an estate is in this shard, and wasn't admitted to it. */
    public boolean isRefused(EstateKey key) {
        return refused.contains(key);
    }

    /** An estate that becomes unusable by a later edit goes on as it last was usable: a typo must not cost a city its primacy. */
    private void adopt(EstateKey key, FailoverPolicy policy, EstateMapping.Mapped.Usable usable) {
        if (retired.contains(policy.getMetadata().getUid())) {
            return;
        }
        EstateState estate = estates.computeIfAbsent(key, k -> {
            followers.forEach(follower -> follower.follow(k));
            EstateState begun = new EstateState(k, self, usable, clock);
            // Before any thread can find it, and with it the quorum.
            recall(begun, policy);
            return begun;
        });
        estate.configure(usable);
        if (policy.isMarkedForDeletion()) {
            // Every replica looks after the guard, and one removes it now.
            estate.stop();
        }
        recall(estate, policy);
    }

    private static void recall(EstateState estate, FailoverPolicy policy) {
        Optional<FailoverPolicyStatus> status = Optional.ofNullable(policy.getStatus());
        status.filter(kept -> kept.epoch() != null)
                .ifPresent(kept -> estate.remember(
                        kept.epoch(), Optional.ofNullable(kept.lastHolder()).map(City::new)));
        status.map(FailoverPolicyStatus::quorumID).ifPresent(estate.quorum()::remember);
        status.map(FailoverPolicyStatus::copies).ifPresent(estate.health().storage()::recall);
    }

    /** Whether its namespace has an older policy, which counts in its place. */
    public boolean isSecond(FailoverPolicy policy) {
        return secondInNamespace(policy).isPresent();
    }

    /** A namespace is an estate's boundary; of two policies the older one counts. */
    private Optional<String> secondInNamespace(FailoverPolicy policy) {
        return in(policies, policy.getMetadata().getNamespace())
                .filter(other -> !other.getMetadata()
                        .getName()
                        .equals(policy.getMetadata().getName()))
                .filter(other -> older(other, policy))
                .map(other ->
                        "the namespace already has the FailoverPolicy %s: one estate, one namespace; delete one of them"
                                .formatted(other.getMetadata().getName()))
                .findFirst();
    }

    private static boolean older(FailoverPolicy a, FailoverPolicy b) {
        int byAge =
                a.getMetadata().getCreationTimestamp().compareTo(b.getMetadata().getCreationTimestamp());
        return byAge != 0
                ? byAge < 0
                : a.getMetadata().getName().compareTo(b.getMetadata().getName()) < 0;
    }

    private List<CityCluster> citiesOf(String namespace) {
        return in(cities, namespace).toList();
    }

    /** Each change of any object asks for its neighbours, so they are found without going through all of them. */
    private static <T extends HasMetadata> Stream<T> in(Optional<Watched<T>> watch, String namespace) {
        return watch.flatMap(known -> known.in(namespace)).orElse(List.of()).stream();
    }
}
