package dev.siaga.patroni;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * In which objects a Patroni cluster keeps its lock and its configuration: Endpoints, or ConfigMaps. Those of the other kind may be left from before it was
 * configured otherwise; the lock that was renewed last tells which ones count.
 */
public final class PatroniStore {
    private static final String RENEWED = "renewTime";
    static final String LEADER = "leader";
    private static final String CONFIG = "config";
    private static final String INITIALIZED = "initialize";

    /** Finds an object of a kind by its name. */
    @FunctionalInterface
    public interface Source {
        Optional<? extends HasMetadata> find(Class<? extends HasMetadata> kind, String name);
    }

    private PatroniStore() {}

    /** The object with the lock: empty while nobody has ever held it. */
    public static Optional<HasMetadata> lock(String scope, Source source) {
        return Stream.of(
                        source.find(Endpoints.class, scope).map(HasMetadata.class::cast),
                        source.find(ConfigMap.class, scope + "-leader").map(HasMetadata.class::cast))
                .flatMap(Optional::stream)
                .filter(object -> has(object, RENEWED))
                .max(Comparator.comparing(PatroniStore::renewed));
    }

    /** Patroni empties the annotations of a request when a member has taken the lock. */
    static Optional<LocalSwitchover> switchover(String scope, Source source) {
        return Stream.<Class<? extends HasMetadata>>of(Endpoints.class, ConfigMap.class)
                .flatMap(kind -> source.find(kind, scope + "-failover").map(HasMetadata.class::cast).stream())
                .map(request -> new LocalSwitchover(text(request, LEADER), text(request, "member")))
                .filter(request ->
                        request.leader().isPresent() || request.candidate().isPresent())
                .findFirst();
    }

    private static Optional<String> text(HasMetadata object, String annotation) {
        return Optional.ofNullable(object.getMetadata().getAnnotations())
                .map(all -> all.get(annotation))
                .filter(text -> !text.isEmpty());
    }

    /** Who has this lock, or had it last and didn't give it back. */
    static Optional<String> leader(HasMetadata lock) {
        return text(lock, LEADER);
    }

    /** Whether nobody had this lock at that time, nor has taken it since. */
    static boolean free(HasMetadata lock, Duration ttl, Instant at) {
        Instant renewed = renewed(lock);
        return renewed.isBefore(has(lock, LEADER) ? at.minus(ttl) : at);
    }

    /** The object with the configuration, and with what else Patroni notes of its cluster. */
    public static Optional<HasMetadata> configuration(String scope, Source source) {
        List<HasMetadata> found = Stream.<Class<? extends HasMetadata>>of(Endpoints.class, ConfigMap.class)
                .flatMap(kind -> source.find(kind, scope + "-config").map(HasMetadata.class::cast).stream())
                .filter(object -> has(object, CONFIG) || has(object, INITIALIZED))
                .toList();
        if (found.size() < 2) {
            return found.stream().findFirst();
        }
        Optional<String> kind = lock(scope, source).map(HasMetadata::getKind);
        return found.stream()
                .filter(object -> kind.filter(object.getKind()::equals).isPresent())
                .findFirst()
                .or(() -> Optional.of(found.getFirst()));
    }

    private static boolean has(HasMetadata object, String annotation) {
        return Optional.ofNullable(object.getMetadata().getAnnotations())
                .filter(annotations -> annotations.containsKey(annotation))
                .isPresent();
    }

    private static Instant renewed(HasMetadata lock) {
        try {
            return Instant.parse(lock.getMetadata().getAnnotations().get(RENEWED));
        } catch (DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }
}
