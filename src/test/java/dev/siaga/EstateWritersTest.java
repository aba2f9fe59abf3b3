package dev.siaga;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import dev.siaga.estate.CityHealth;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.GuardSight;
import dev.siaga.estate.MemberTracker;
import dev.siaga.estate.PeerLatency;
import dev.siaga.estate.PermitSight;
import dev.siaga.estate.PollSchedule;
import dev.siaga.estate.PositionArrivals;
import dev.siaga.estate.QuorumCache;
import dev.siaga.estate.ReplicationTracker;
import dev.siaga.estate.StorageState;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Who may change what an operator knows of an estate. */
class EstateWritersTest {
    private static final Set<Class<?>> PARTS = Set.of(
            EstateState.class,
            MemberTracker.class,
            PollSchedule.class,
            QuorumCache.class,
            ReplicationTracker.class,
            PeerLatency.class,
            CityHealth.class,
            StorageState.class,
            PermitSight.class,
            GuardSight.class);

    @Test
    void a_view_has_no_setter() {
        assertEquals(
                List.of(),
                Stream.of(EstateView.class, EstateView.Health.class, EstateView.LastRead.class, PositionArrivals.class)
                        .flatMap(view -> Stream.of(view.getDeclaredMethods()))
                        .filter(method ->
                                Modifier.isPublic(method.getModifiers()) && method.getReturnType() == void.class)
                        .toList());
    }

    @Test
    void the_rooms_that_report_have_only_the_view() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "dev.siaga.page..",
                        "dev.siaga.citycluster..",
                        "dev.siaga.slo..",
                        "dev.siaga.placement..",
                        "dev.siaga.app..")
                .should()
                .accessTargetWhere(describe(
                        "is more than the view",
                        access -> PARTS.stream().anyMatch(access.getTargetOwner()::isEquivalentTo)
                                && !inView(access.getName())))
                .check(Production.CLASSES);
    }

    @Test
    void each_setter_is_called_from_one_room() {
        Map<String, Set<String>> shared = new TreeMap<>();
        for (Class<?> part : PARTS) {
            for (JavaMethod method : Production.CLASSES.get(part).getMethods()) {
                if (method.getRawReturnType().isEquivalentTo(void.class)) {
                    Set<String> rooms =
                            shared.computeIfAbsent(part.getSimpleName() + "." + method.getName(), _ -> new TreeSet<>());
                    method.getAccessesToSelf().forEach(access -> rooms.add(room(access.getOriginOwner())));
                    rooms.remove("estate");
                }
            }
        }
        shared.values().removeIf(rooms -> rooms.size() < 2);

        // These three take a signal from whoever notices it. Their order doesn't matter.
        assertEquals(
                Set.of("EstateState.permitSealed", "MemberTracker.resetPrimaryTimer", "PollSchedule.hurry"),
                shared.keySet(),
                shared::toString);
    }

    /** An estate has one engine. */
    private static String room(JavaClass type) {
        String room = type.getPackageName().split("\\.")[2];
        return Set.of("patroni", "cloudnativepg").contains(room) ? "engine" : room;
    }

    private static boolean inView(String method) {
        return Stream.of(EstateView.class, EstateView.Health.class, EstateView.LastRead.class)
                .flatMap(view -> Stream.of(view.getMethods()))
                .anyMatch(known -> known.getName().equals(method));
    }
}
