package dev.siaga.fence;

import static dev.siaga.fence.GuardedCity.NO_PERMIT;
import static dev.siaga.fence.GuardedCity.renewal;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.GivenEstate;
import dev.siaga.fence.GuardPart.Finding;
import dev.siaga.fence.GuardedCity.Lock;
import dev.siaga.lab.Force;
import dev.siaga.lab.Patience;
import dev.siaga.operator.OperatorClock;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBindingBuilder;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A city whose operator is upgraded, or goes back, on a real API server. The binding of the version before stands in {@code compat/guard}. */
class EarlierBindingIT {
    private static final Path STORED = Path.of("src/test/resources/compat/guard/binding.yaml");
    private static final EstateKey OWNER = new EstateKey("shop", "eu-db");
    private static final EstateKey NAMESAKE = new EstateKey("shop-eu", "db");

    /** Minutes pass in seconds. */
    private static final OperatorClock HASTY = new OperatorClock() {
        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public long nanoTime() {
            return java.lang.System.nanoTime() * 10;
        }
    };

    @TempDir
    private static Path folder;

    private static GuardedCity city;

    private final EstateRuntime owner = GivenEstate.of(OWNER, GivenEstate.JAKARTA, HASTY);
    private final EstateRuntime namesake = GivenEstate.of(NAMESAKE, GivenEstate.JAKARTA, HASTY);

    @BeforeAll
    static void start() {
        city = GuardedCity.start(folder);
        city.namespace(OWNER.namespace());
        city.namespace(NAMESAKE.namespace());
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @BeforeEach
    void asTheVersionBeforeLeftIt() throws IOException {
        for (String name : Set.of(OWNER.bindingName(), NAMESAKE.bindingName(), OWNER.earlierBindingName())) {
            if (bindings().withName(name).get() != null) {
                Force.delete(bindings().withName(name));
            }
        }
        city.admin().resource(stored()).create();
        awaitGuarded(OWNER);
    }

    @Test
    void anUpgradeLeavesNoMomentWithoutAGuard() {
        await().pollInterval(Duration.ofMillis(20)).atMost(GuardedCity.SOON).until(() -> {
            city.guard().check(owner);
            assertGuarded(OWNER);
            return earlier() == null;
        });

        Patience.throughout(Duration.ofSeconds(3), () -> assertGuarded(OWNER));
        assertNotNull(bindings().withName(OWNER.bindingName()).get());
    }

    @Test
    void ofTwoEstatesThatSharedABindingEachHasItsOwnAndOnlyTheOwnerTakesTheOldOneAway() {
        city.guard().ensure(namesake);
        awaitGuarded(NAMESAKE);
        Patience.throughout(Duration.ofSeconds(4), () -> {
            city.guard().check(namesake);
            assertNotNull(earlier());
        });
        city.guard().remove(namesake.key());
        assertEquals(
                stored().getMetadata().getFinalizers(), earlier().getMetadata().getFinalizers());
        assertGuarded(OWNER);

        city.guard().ensure(owner);
        assertTrue(city.guard().remove(owner.key()));
        assertNull(earlier());
        assertNull(bindings().withName(OWNER.bindingName()).get());
    }

    @Test
    void anOperatorOfTheVersionBeforeIsLeftInPeaceAndCanTakeOverAgain() {
        Set<String> versions = new HashSet<>();
        await().during(Duration.ofSeconds(9)).atMost(GuardedCity.SOON).until(() -> {
            city.guard().check(owner);
            Finding found = versionBefore().ensure();
            versions.add(earlier().getMetadata().getResourceVersion());
            return found instanceof Finding.Stands;
        });
        assertTrue(versions.size() <= 5, "writes of the shared binding: " + versions);

        await().atMost(GuardedCity.SOON).until(() -> {
            city.guard().check(owner);
            return earlier() == null;
        });
        assertInstanceOf(Finding.PutBack.class, versionBefore().ensure());
        assertGuarded(OWNER);
    }

    /** What the guard of that version did with its binding. */
    private static GuardPart<ValidatingAdmissionPolicyBinding> versionBefore() {
        ValidatingAdmissionPolicyBinding wanted = stored();
        return new GuardPart<>(
                bindings(),
                wanted,
                present -> AdmissionManifest.same(present, wanted),
                present -> new ValidatingAdmissionPolicyBindingBuilder(present)
                        .withSpec(wanted.getSpec())
                        .build());
    }

    private static ValidatingAdmissionPolicyBinding stored() {
        try (var text = Files.newInputStream(STORED)) {
            return bindings().load(text).item();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ValidatingAdmissionPolicyBinding earlier() {
        return bindings().withName(OWNER.earlierBindingName()).get();
    }

    private static NonNamespaceOperation<
                    ValidatingAdmissionPolicyBinding, ?, Resource<ValidatingAdmissionPolicyBinding>>
            bindings() {
        return city.admin().admissionRegistration().v1().validatingAdmissionPolicyBindings();
    }

    private static void awaitGuarded(EstateKey estate) {
        await().atMost(GuardedCity.SOON).untilAsserted(() -> assertGuarded(estate));
    }

    /** No permit is there, so what is guarded gets no lock. */
    private static void assertGuarded(EstateKey estate) {
        ObjectMeta lock = GuardedCity.metadata("orders-db", renewal(Instant.now()));
        lock.setNamespace(estate.namespace());
        GuardedCity.assertVerdict(NO_PERMIT, city.created(Lock.ENDPOINTS.object(lock)));
    }
}
