package dev.siaga.fence;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.fence.GuardPart.Finding;
import dev.siaga.fence.GuardPart.Finding.Broken;
import dev.siaga.fence.GuardPart.Finding.Kept;
import dev.siaga.fence.GuardPart.Finding.PutBack;
import dev.siaga.fence.GuardPart.Finding.PutRight;
import dev.siaga.fence.GuardPart.Finding.Stands;
import dev.siaga.operator.Announcer;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * What makes the API server judge an estate's Patroni objects by its permit: the admission policy that is installed with the operator, and
 * a binding for the estate's namespace and scope with the permit as parameter. Both are put right when somebody edits them, and stay in force
 * when somebody deletes them until the estate is let go: a city that loses its power right then comes back guarded. So does the permit; a missing one denies.
 */
@Singleton
public class Guard {
    /** The name under which {@code config/} installs the admission policy. */
    public static final String POLICY = "siaga-primacy";

    /** The same for CloudNativePG. Only those who install that component have it. */
    static final String CLOUDNATIVEPG = "siaga-cloudnativepg";

    /** The name of the policy, and of its binding, that keep the API server watching the permits. */
    static final String WATCH = "siaga-permit-watch";

    /** The names of what all estates of a city share. */
    static final Set<String> SHARED = Set.of(POLICY, WATCH);

    private static final Logger LOG = Logger.getLogger(Guard.class);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(5);
    private static final long SHARED_FOR = Duration.ofSeconds(1).toNanos();

    private final KubernetesClient client;
    private final Announcer announcer;
    private final AdmissionManifest manifest;
    private final ListedBindings listed;
    private final Object lookingAtShared = new Object();
    private final AtomicLong sharedStoodAt = new AtomicLong(System.nanoTime() - SHARED_FOR);

    @Inject
    Guard(KubernetesClient client, Announcer announcer) {
        this(client, announcer, AdmissionManifest.read(client));
    }

    public Guard(KubernetesClient client, Announcer announcer, AdmissionManifest manifest) {
        this.client = client;
        this.announcer = announcer;
        this.manifest = manifest;
        this.listed = new ListedBindings(client);
    }

    /** Whether it is time to look after an estate's guard: at once when somebody changed it, else every few seconds. */
    public boolean due(EstateState estate) {
        return needed(estate) && estate.guard().checkDue(CHECK_EVERY);
    }

    /** The same, or sooner: together with all other estates, so that one list of the API server serves them all. */
    public boolean dueWithAll(EstateState estate) {
        return due(estate) || needed(estate) && estate.guard().roundBegun(CHECK_EVERY);
    }

    private static boolean needed(EstateState estate) {
        return !estate.stopped() && !(estate.permit() instanceof Permit.Absent);
    }

    /**
     * Looks after the guard, in every replica: each tells others by its beacon whether the fence is sound. What had to be put right counts as
     * sound once the next look finds it standing: the API server takes a moment to judge by it.
     */
    public void check(EstateState estate) {
        boolean calm = estate.guard().calm();
        estate.guard().checking();
        boolean stood = estate.guard().stood();
        Finding found = gravest(
                shared(),
                ofComponent(estate),
                calm && listedSound(estate) ? new Stands() : own(estate).ensure(() -> stillManaged(estate)),
                permit(estate));
        boolean anew = estate.guard().kept(found instanceof Kept(String what) ? Optional.of(what) : Optional.empty());
        switch (found) {
            case Stands ignored -> estate.guard().seen(Optional.empty());
            case Kept(String what) -> {
                estate.guard().seen(Optional.empty());
                if (anew) {
                    tell(estate, Reason.GUARD_KEPT, what);
                }
            }
            case Broken(String why) -> estate.guard().seen(Optional.of(why));
            case PutRight(String what) -> repaired(estate, what);
            case PutBack(String what) when stood -> repaired(estate, what);
            case PutBack(String what) -> LOG.infof("estate=%s %s", estate.key(), what);
        }
    }

    /**
     * Asks the API server, because this replica may not have seen yet that another one has removed the fence. A binding
     * without a permit would stop the primary, and after the policy has gone nobody would remove it.
     */
    private boolean stillManaged(EstateState estate) {
        return policy(estate).filter(policy -> !policy.isMarkedForDeletion()).isPresent()
                && new Permits(client).stored(estate.key()) != null;
    }

    private Optional<FailoverPolicy> policy(EstateState estate) {
        return Optional.ofNullable(client.resources(FailoverPolicy.class)
                .inNamespace(estate.key().namespace())
                .withName(estate.key().policy())
                .get());
    }

    /** What the keeper's last look found: it reads the permit all the time, and puts it back itself. */
    private static Finding permit(EstateState estate) {
        return estate.guard().permitKept()
                ? Kept.of("the permit, the Lease " + estate.key().permitName() + ",")
                : new Stands();
    }

    private void repaired(EstateState estate, String what) {
        estate.guard().seen(Optional.of(what + " a moment ago: checking again"));
        tell(estate, Reason.GUARD_REPAIRED, what);
    }

    private void tell(EstateState estate, Reason reason, String what) {
        LOG.warnf("estate=%s %s", estate.key(), what);
        policy(estate).ifPresent(policy -> announcer.warning(policy, reason.word(), what));
    }

    /** Makes the guard what it must be; answers what keeps it from standing, with the remedy. */
    public Optional<String> ensure(EstateState estate) {
        estate.guard().checking();
        return look(estate) instanceof Broken(String why) ? Optional.of(why) : Optional.empty();
    }

    /** The same, unless it has just been looked after: while no city writes, nobody waits for that. */
    public void ensureIfDue(EstateState estate) {
        if (due(estate)) {
            estate.guard().seen(ensure(estate));
        }
    }

    private Finding look(EstateState estate) {
        return gravest(lookAtShared(), ofComponent(estate), own(estate).ensure());
    }

    private Finding ofComponent(EstateState estate) {
        try {
            return estate.local().cloudNativePg()
                    ? part(manifest.cloudNativePg()).ensure()
                    : new Stands();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return new Broken(
                    "the operator may not read the admission policy %s: install the component cloudnativepg (docs/cloudnativepg.md)"
                            .formatted(CLOUDNATIVEPG));
        }
    }

    /** What keeps the guard from standing comes before what had to be repaired. */
    private static Finding gravest(Finding... findings) {
        return Stream.of(findings)
                .max(Comparator.comparing(found -> found.gravity()))
                .orElseThrow();
    }

    /** What all estates share is looked at for all of them at once; only of what stood is it believed that it stands a moment later. */
    private Finding shared() {
        synchronized (lookingAtShared) {
            long stoodAt = sharedStoodAt.get();
            if (System.nanoTime() - stoodAt < SHARED_FOR) {
                return new Stands();
            }
            Finding found = lookAtShared();
            if (found instanceof Stands) {
                sharedStoodAt.compareAndSet(stoodAt, System.nanoTime()); // unless it was changed meanwhile
            }
            return found;
        }
    }

    /** What stood a moment ago may not any more. */
    void sharedChanged() {
        sharedStoodAt.set(System.nanoTime() - SHARED_FOR);
    }

    private Finding lookAtShared() {
        return gravest(
                part(manifest.watch()).ensure(),
                part(manifest.watchBinding()).ensure(),
                part(manifest.primacy()).ensure());
    }

    /** Whether the estate's own binding stands, by a list that serves all estates. Anything else is looked at closely. */
    private boolean listedSound(EstateState estate) {
        return listed.of(estate)
                .filter(found -> !found.isMarkedForDeletion()
                        && found.hasFinalizer(AdmissionManifest.IN_FORCE)
                        && stands(found, estate))
                .isPresent();
    }

    private GuardPart<ValidatingAdmissionPolicyBinding> own(EstateState estate) {
        return new GuardPart<>(
                bindings(),
                wanted(estate),
                present -> stands(present, estate),
                present -> over(present, wanted(estate)));
    }

    private boolean stands(ValidatingAdmissionPolicyBinding present, EstateState estate) {
        estate.guard().guards(AdmissionManifest.scope(present));
        return AdmissionManifest.same(present, wanted(estate));
    }

    private static ValidatingAdmissionPolicyBinding wanted(EstateState estate) {
        return AdmissionManifest.binding(estate.key(), estate.local());
    }

    private NonNamespaceOperation<ValidatingAdmissionPolicyBinding, ?, Resource<ValidatingAdmissionPolicyBinding>>
            bindings() {
        return client.admissionRegistration().v1().validatingAdmissionPolicyBindings();
    }

    private GuardPart<ValidatingAdmissionPolicy> part(ValidatingAdmissionPolicy wanted) {
        return new GuardPart<>(
                client.admissionRegistration().v1().validatingAdmissionPolicies(),
                wanted,
                present -> AdmissionManifest.stands(present, wanted),
                present -> AdmissionManifest.over(present, wanted));
    }

    private GuardPart<ValidatingAdmissionPolicyBinding> part(ValidatingAdmissionPolicyBinding wanted) {
        return new GuardPart<>(
                bindings(),
                wanted,
                present -> AdmissionManifest.same(present, wanted),
                present -> over(present, wanted));
    }

    private static ValidatingAdmissionPolicyBinding over(
            ValidatingAdmissionPolicyBinding present, ValidatingAdmissionPolicyBinding wanted) {
        return new ValidatingAdmissionPolicyBindingBuilder(present)
                .editMetadata()
                .addToAnnotations(wanted.getMetadata().getAnnotations())
                .endMetadata()
                .withSpec(wanted.getSpec())
                .build();
    }

    /** Lets Patroni work unguarded again; false when it did already. What all estates share may be removed once the last of them is let go. */
    public synchronized boolean remove(EstateKey estate) {
        boolean lastOfComponent = Optional.ofNullable(
                                bindings().withName(estate.bindingName()).get())
                        .filter(Guard::usesComponent)
                        .isPresent()
                && client.admissionRegistration().v1().validatingAdmissionPolicyBindings().list().getItems().stream()
                                .filter(Guard::usesComponent)
                                .count()
                        == 1;
        boolean was = part(AdmissionManifest.blankBinding(estate)).letGo();
        if (lastOfComponent) {
            part(manifest.cloudNativePg()).release();
        }

        if (!guardsAnother(estate)) {
            part(manifest.primacy()).release();
        }
        return was;
    }

    private static boolean usesComponent(ValidatingAdmissionPolicyBinding binding) {
        return CLOUDNATIVEPG.equals(binding.getSpec().getPolicyName());
    }

    private boolean guardsAnother(EstateKey estate) {
        return client.resources(FailoverPolicy.class).inAnyNamespace().list().getItems().stream()
                .map(EstateKey::of)
                .filter(other -> !other.equals(estate))
                .anyMatch(this::binds);
    }

    public boolean binds(EstateKey estate) {
        return bindings().withName(estate.bindingName()).get() != null;
    }
}
