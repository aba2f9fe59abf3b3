package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.Force;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.client.V1AdmissionRegistrationAPIGroupDSL;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Everything that breaks a fence without breaking anything else: it is told with its remedy, and its city may not become primary. */
@Tag("slow")
class SoundnessIT extends FaultScenario {
    private static final String POLICY = "siaga-primacy";
    private static final String BINDING = "siaga-primacy.orders.orders";

    private FenceWatch fences;

    @BeforeEach
    void watch() {
        fences = new FenceWatch(running());
    }

    @Test
    @Order(1)
    @Fault("unsound-primary")
    void a_primary_city_that_is_paused_says_so_and_nothing_moves() throws Exception {
        configure(old(), "{\"pause\": true}");
        fences.awaitUnsound(old(), "patronictl resume");
        others().forEach(city -> fences.awaitHeard(city, old()));
        configure(old(), "{\"pause\": null}");
        fences.awaitSound(old());

        assertNothingMoved();
        assertUnnoticed();
        tell("unsound-primary");
    }

    @Test
    @Order(2)
    @Fault("cut-off-after-repairs")
    void a_guard_that_somebody_takes_away_is_put_right_and_still_fences() {
        repaired("policy-deleted", this::policy, Force::delete);
        repaired("policy-edited", this::policy, policy -> change(policy, "{\"failurePolicy\": \"Ignore\"}"));
        repaired("binding-deleted", this::binding, Force::delete);
        repaired("binding-edited", this::binding, binding -> change(binding, "{\"validationActions\": [\"Audit\"]}"));
        assertNothingMoved();
        assertUnnoticed();

        lab().cutOff(old().name());
        takenOver("cut-off-after-repairs");
    }

    @Test
    @Order(3)
    @Fault("paused-candidates")
    void while_no_standby_city_is_sound_nobody_is_promoted_and_then_the_first_that_is() throws Exception {
        var first = others().getFirst();
        for (City city : others()) {
            configure(city, "{\"pause\": true}");
        }
        others().forEach(city -> fences.awaitUnsound(city, "patronictl resume"));
        others().forEach(city ->
                fences.awaitHeard(city, RunningEstate.except(old(), city).getFirst()));

        lab().cutOff(old().name());
        running()
                .until(
                        "nobody to be eligible",
                        PATIENCE,
                        () -> others().stream().allMatch(this::seesNoCandidate));
        awaitEpochStaysFor(Duration.ofSeconds(10));
        configure(first, "{\"pause\": null}");
        assertEquals(first, takenOver("paused-candidates"));

        lab().healAll();
        configure(others().getLast(), "{\"pause\": null}");
        others().forEach(fences::awaitSound);
    }

    @Test
    @Order(4)
    @Fault("paused-candidate")
    void a_standby_city_that_is_paused_is_no_candidate() throws Exception {
        var candidate = others().getFirst();
        configure(candidate, "{\"pause\": true}");

        awaitNoCandidate(candidate, "patronictl resume");

        configure(candidate, "{\"pause\": null}");
        fences.awaitSound(candidate);
        tell("paused-candidate");
    }

    @Test
    @Order(5)
    @Fault("slow-clock-candidate")
    void a_standby_city_with_a_clock_half_a_minute_slow_is_no_candidate() {
        var candidate = others().getFirst();
        var member = running().estate().members(candidate).getFirst();
        inContainer(member, "echo -30s >$PATRONI_HOME/clock");
        lab().killPod(candidate.name(), Estate.NAMESPACE, member.pod());

        awaitNoCandidate(candidate, "synchronise the nodes' clocks");

        inContainer(member, "rm $PATRONI_HOME/clock");
        lab().killPod(candidate.name(), Estate.NAMESPACE, member.pod());
        fences.awaitSound(candidate);
        tell("slow-clock-candidate");
    }

    @Test
    @Order(6)
    @Fault("promoted-by-hand")
    void a_standby_city_is_not_promoted_by_patronictl() {
        var city = others().getFirst();
        var member = running().estate().members(city).getFirst();
        var refusal = assertThrows(
                IllegalStateException.class,
                () -> inContainer(
                        member, "timeout 40 patronictl -c $PATRONI_HOME/patroni.yml promote-cluster $SCOPE --force"));
        assertTrue(refusal.getMessage().contains("Failed to promote orders-db cluster"), refusal.getMessage());

        running().estate().watchPrimaryIn(old(), () -> running().estate().isStreaming(old()));
        assertNothingMoved();
        tell("promoted-by-hand");
    }

    /** Until its operator runs again nothing but the guard keeps its database from accepting writes. */
    @Test
    @Order(7)
    @Fault("dark-after-guard-deleted")
    void a_city_that_goes_dark_right_after_its_guard_was_deleted_comes_back_fenced() {
        binding(old()).delete();
        policy(old()).delete();
        lab().powerCut(old().name());
        var primary = takenOver("dark-after-guard-deleted");

        lab().restore(old().name());
        assertEquals(primary, running().settle());
    }

    /** Looking needs no password: without the trial the wrong one would show with the promotion. */
    @Test
    @Order(8)
    @Fault("locked-candidate")
    void a_standby_city_with_a_wrong_password_is_no_candidate() {
        var candidate = others().getFirst();
        var right = password(candidate, "wrong");

        awaitNoCandidate(candidate, "restapi.authentication");

        password(candidate, right);
        fences.awaitSound(candidate);
        tell("locked-candidate");
    }

    /** What the operator shows to Patroni, which keeps its own: it read the Secret when it was started. The one of before. */
    private String password(City city, String text) {
        var before = new AtomicReference<String>();
        lab().city(city.name())
                .client()
                .secrets()
                .inNamespace(Estate.NAMESPACE)
                .withName("orders-db-rest")
                .edit(secret -> {
                    before.set(new String(
                            Base64.getDecoder().decode(secret.getData().get("password"))));
                    return new SecretBuilder(secret)
                            .addToStringData("password", text)
                            .build();
                });
        return before.get();
    }

    /** Every city that could take over knows that this one must not, and how to mend it. */
    private void awaitNoCandidate(City candidate, String remedy) {
        fences.awaitUnsound(candidate, remedy);
        fences.awaitHeard(others().getLast(), candidate);
        assertNothingMoved();
    }

    private boolean seesNoCandidate(City city) {
        return running()
                .policies()
                .status(city)
                .filter(status -> "NoCandidate".equals(status.lastDecision().reason()))
                .isPresent();
    }

    private <T extends HasMetadata> void repaired(
            String scenario, Function<City, Resource<T>> part, Consumer<Resource<T>> damage) {
        var repairs = fences.repairs(old());
        var right = spec(part.apply(old()));
        damage.accept(part.apply(old()));
        var damaged = System.nanoTime();

        running()
                .until(
                        scenario + " to be put right and announced",
                        PATIENCE,
                        () -> right.equals(spec(part.apply(old()))) && fences.repairs(old()) > repairs);
        fences.awaitSound(old());
        System.out.printf(
                "RESULT name=%s repaired_s=%.1f%n",
                scenario, Duration.ofNanos(System.nanoTime() - damaged).toMillis() / 1000.0);
    }

    private static Object spec(Resource<? extends HasMetadata> part) {
        return switch (part.get()) {
            case ValidatingAdmissionPolicy policy -> policy.getSpec();
            case ValidatingAdmissionPolicyBinding binding -> binding.getSpec();
            case null, default -> "missing";
        };
    }

    /** Whoever else writes the object at the same time doesn't matter. */
    private static <T extends HasMetadata> void change(Resource<T> part, String spec) {
        part.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": %s}".formatted(spec));
    }

    private Resource<ValidatingAdmissionPolicy> policy(City city) {
        return admission(city).validatingAdmissionPolicies().withName(POLICY);
    }

    private Resource<ValidatingAdmissionPolicyBinding> binding(City city) {
        return admission(city).validatingAdmissionPolicyBindings().withName(BINDING);
    }

    private V1AdmissionRegistrationAPIGroupDSL admission(City city) {
        return lab().city(city.name()).client().admissionRegistration().v1();
    }

    private String inContainer(DatabaseMember member, String line) {
        return lab().runInPod(member.city().name(), Estate.NAMESPACE, member.pod(), line);
    }
}
