package dev.siaga.patroni;

import dev.siaga.adapter.patroni.Maker;
import dev.siaga.adapter.patroni.PatroniAccess;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.city.Containers;
import dev.siaga.city.EstatePods;
import dev.siaga.city.Membership;
import dev.siaga.city.PodSelection;
import dev.siaga.estate.EstateFollower;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.operator.Purpose;
import dev.siaga.operator.SameObject;
import dev.siaga.rules.failover.model.Member;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Which Pods are the city's Patroni members, and how to talk to them: the Pods as watched, and credentials read again every minute. */
@Singleton
public class PatroniMembers implements EstateFollower {
    private static final long CREDENTIALS_FOR = Duration.ofMinutes(1).toNanos();
    /** Without the authority no member is believed: an API server that is just starting must not cost the city a minute. */
    private static final long AGAIN = Duration.ofSeconds(2).toNanos();

    /** {@code unreadable}: why what is used may be old, or lacks something. */
    private record KnownAccess(PatroniAccess access, Optional<String> unreadable, long readAt) {
        KnownAccess old() {
            return new KnownAccess(access, unreadable, readAt - CREDENTIALS_FOR - 1);
        }
    }

    /** What was made of one Secret, or why that wasn't possible. */
    private record Part<T>(Optional<T> value, Optional<String> unreadable) {}

    private final KubernetesClient client;
    private final EstatePods pods;
    private final Map<LocalCity, KnownAccess> accesses = new ConcurrentHashMap<>();

    public PatroniMembers(KubernetesClient client, EstatePods pods) {
        this.client = client;
        this.pods = pods;
    }

    /** The members' Pods in the order of their names; empty until they were listed once. */
    public Optional<List<Pod>> pods(LocalCity city) {
        return pods.of(PodSelection.members(city));
    }

    /** The Pod of the member of this name. */
    public Optional<Pod> pod(LocalCity city, String name) {
        return pods(city).stream()
                .flatMap(List::stream)
                .filter(pod -> pod.getMetadata().getName().equals(name))
                .findFirst();
    }

    /** Whose Patroni it is: what the manifest says, else what the Pods' labels tell. Empty until the Pods were listed once. */
    public Optional<Maker> maker(LocalCity city) {
        return city.maker()
                .or(() -> pods(city)
                        .map(all ->
                                Maker.of(all.stream().map(PodSelection::labels).toList())));
    }

    /** The labels that all members carry, and no pooler or backup of their maker. */
    public Map<String, String> selector(LocalCity city) {
        Map<String, String> all = new HashMap<>(maker(city).map(Maker::marks).orElse(Map.of()));
        boolean carried = pods(city).orElse(List.of()).stream()
                .allMatch(pod -> PodSelection.labels(pod).entrySet().containsAll(all.entrySet()));
        if (!carried) {
            all.clear();
        }
        all.put(city.scopeLabel(), city.scope());
        return Map.copyOf(all);
    }

    /** The members whose Pods have vanished lately, with what is known of their containers. */
    public List<Member> vanished(LocalCity city) {
        return pods.vanished(PodSelection.members(city));
    }

    /** Where to ask the member of this name. */
    public Optional<PatroniMember> member(LocalCity city, String name) {
        return pod(city, name).flatMap(pod -> member(city, pod));
    }

    /** Where to ask a member; empty while its Pod has no address. */
    public Optional<PatroniMember> member(LocalCity city, Pod pod) {
        return Optional.ofNullable(pod.getStatus().getPodIP())
                .filter(ip -> !ip.isBlank())
                .map(ip -> new PatroniMember(
                                URI.create(city.scheme() + "://" + (ip.contains(":") ? "[" + ip + "]" : ip) + ":"
                                        + city.port()),
                                access(city))
                        .named(dnsName(pod)));
    }

    /** What the cluster's DNS calls it, as a Pod of a StatefulSet has it. */
    private static Optional<String> dnsName(Pod pod) {
        return Optional.ofNullable(pod.getSpec())
                .filter(spec -> spec.getHostname() != null && spec.getSubdomain() != null)
                .map(spec -> "%s.%s.%s.svc"
                        .formatted(
                                spec.getHostname(),
                                spec.getSubdomain(),
                                pod.getMetadata().getNamespace()));
    }

    /**
     * Has Pods ended at once, and by their kubelets: an object goes only when its processes are gone, so that a Pod without an object
     * proves something.
     */
    public boolean expel(LocalCity city, List<String> names, Instant startedBefore) {
        return pods(city)
                .map(all -> all.stream()
                        .filter(pod -> names.contains(pod.getMetadata().getName()))
                        .filter(pod -> Containers.notBefore(pod).isBefore(startedBefore))
                        .map(pod -> Membership.noted(pod) && expel(pod))
                        .reduce(true, Boolean::logicalAnd))
                .orElse(false);
    }

    private boolean expel(Pod pod) {
        try {
            new SameObject<>(client, pod).deleteWithin(Duration.ofSeconds(1));
            return true;
        } catch (KubernetesClientException _) {
            return false;
        }
    }

    /**
     * The members that can speak for their cluster, the silent ones last. A Pod without a running container is left
     * out, as is one at whose address another Patroni answered: a change would reach somebody else's cluster.
     */
    public List<PatroniMember> reachable(EstateState estate, List<Pod> pods) {
        Set<String> silent = estate.observation().members().stream()
                .filter(Member.Silent.class::isInstance)
                .map(Member::name)
                .collect(Collectors.toSet());
        return pods.stream()
                .filter(pod -> !Containers.stopped(pod))
                .filter(pod ->
                        !estate.members().strangers().at(pod.getMetadata().getName()))
                .sorted(Comparator.comparing(
                        pod -> silent.contains(pod.getMetadata().getName())))
                .flatMap(pod -> member(estate.local(), pod).stream())
                .toList();
    }

    /** The same, of the Pods as they are now. */
    public List<PatroniMember> reachable(EstateState estate) {
        return reachable(estate, pods(estate.local()).orElse(List.of()));
    }

    /** Why a Secret that the CityCluster names can't be read, with the remedy; what was read before is used until then. */
    Optional<String> unreadable(LocalCity city) {
        return Optional.ofNullable(accesses.get(city)).flatMap(KnownAccess::unreadable);
    }

    /** What is known of its Secrets isn't believed any more. */
    void readAnew(LocalCity city) {
        accesses.computeIfPresent(city, (_, known) -> known.old());
    }

    @Override
    public void leave(EstateKey estate, LocalCity city) {
        accesses.remove(city);
    }

    private static boolean blind(LocalCity city, KnownAccess known) {
        return city.caSecret().isPresent() && known.access().tls().isEmpty();
    }

    private PatroniAccess access(LocalCity city) {
        KnownAccess known = accesses.get(city);
        if (known == null || System.nanoTime() - known.readAt() > (blind(city, known) ? AGAIN : CREDENTIALS_FOR)) {
            known = readAccess(city, Optional.ofNullable(known).map(KnownAccess::access));
            accesses.put(city, known);
        }
        return known.access();
    }

    private KnownAccess readAccess(LocalCity city, Optional<PatroniAccess> before) {
        Part<PatroniAccess.Credentials> credentials = read(
                city.credentialsSecret(),
                before.flatMap(PatroniAccess::credentials),
                name -> credentials(new NamedSecrets(client, city.namespace(), Purpose.PATRONI), name));
        Part<PatroniAccess.Tls> tls = read(
                city.caSecret(),
                before.flatMap(PatroniAccess::tls),
                name -> tls(new NamedSecrets(client, city.namespace(), Purpose.PATRONI), name));
        return new KnownAccess(
                new PatroniAccess(credentials.value(), tls.value()),
                credentials.unreadable().or(tls::unreadable),
                System.nanoTime());
    }

    /** Patroni reads the same Secret with all its blanks. */
    private static PatroniAccess.Credentials credentials(NamedSecrets secrets, String name) {
        Map<String, String> texts = secrets.texts(name);
        return new PatroniAccess.Credentials(
                NamedSecrets.exact(name, texts, "username"), NamedSecrets.exact(name, texts, "password"));
    }

    private static PatroniAccess.Tls tls(NamedSecrets secrets, String name) {
        Map<String, String> texts = secrets.texts(name);
        return new PatroniAccess.Tls(NamedSecrets.exact(name, texts, "ca.crt").strip(), ClientCertificates.in(texts));
    }

    /** What can't be read now is no reason to forget what worked a minute ago. */
    private static <T> Part<T> read(Optional<String> secret, Optional<T> before, Function<String, T> how) {
        if (secret.isEmpty()) {
            return new Part<>(Optional.empty(), Optional.empty());
        }
        try {
            return new Part<>(secret.map(how), Optional.empty());
        } catch (NamedSecrets.Unreadable e) {
            return new Part<>(before, Optional.of(e.getMessage()));
        }
    }
}
