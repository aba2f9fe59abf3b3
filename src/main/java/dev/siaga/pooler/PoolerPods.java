package dev.siaga.pooler;

import dev.siaga.adapter.pgbouncer.AdminConsole;
import dev.siaga.adapter.wire.Reach;
import dev.siaga.api.v1alpha1.CityPooler;
import dev.siaga.city.EstatePods;
import dev.siaga.city.PodSelection;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateView;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.operator.Purpose;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.SecretCache;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the Pods that a city's {@code spec.poolers} names, and logs in to them. */
@Singleton
class PoolerPods {
    /** A Pod that is being deleted counts too: PgBouncer serves its clients until it has ended. */
    record Target(String uid, String name, String ip, CityPooler pooler) {}

    private record SecretName(String namespace, String name) {}

    private final KubernetesClient client;
    private final EstatePods pods;
    private final Reach reach;
    private final Vertx vertx;
    private final Scheduler scheduler;
    private final SecretCache<SecretName, AdminConsole.Login> logins = new SecretCache<>(System::nanoTime);

    PoolerPods(KubernetesClient client, EstatePods pods, Reach reach, Vertx vertx, Scheduler scheduler) {
        this.client = client;
        this.pods = pods;
        this.reach = reach;
        this.vertx = vertx;
        this.scheduler = scheduler;
    }

    /** Empty until the Pods were listed. */
    Optional<List<Target>> find(EstateKey estate, CityPooler pooler) {
        return pods.of(new PodSelection(estate.namespace(), pooler.matchLabels(), PoolerPods::runs))
                .map(found -> found.stream()
                        .map(pod -> new Target(
                                pod.getMetadata().getUid(),
                                pod.getMetadata().getName(),
                                pod.getStatus().getPodIP(),
                                pooler))
                        .toList());
    }

    PoolerPod open(EstateView estate, Target target) {
        return new PoolerPod(
                estate.key(), target.name(), () -> console(estate.key(), target), estate.clock(), scheduler.threads());
    }

    private static boolean runs(Pod pod) {
        return pod.getStatus() != null
                && "Running".equals(pod.getStatus().getPhase())
                && pod.getStatus().getPodIP() != null;
    }

    private AdminConsole console(EstateKey estate, Target target) throws IOException {
        var address = new InetSocketAddress(
                InetAddress.ofLiteral(target.ip()), target.pooler().port());
        Optional<String> refusal = reach.refusal(address.getAddress(), address.getPort());
        if (refusal.isPresent()) {
            throw new IOException("it has an address " + refusal.get());
        }
        var secret = new SecretName(estate.namespace(), target.pooler().credentialsSecret());
        return new AdminConsole(vertx, address, logins.get(secret, () -> login(secret)));
    }

    private AdminConsole.Login login(SecretName secret) {
        Map<String, String> texts = new NamedSecrets(client, secret.namespace(), Purpose.POOLER).texts(secret.name());
        return new AdminConsole.Login(
                NamedSecrets.text(secret.name(), texts, "username"),
                NamedSecrets.text(secret.name(), texts, "password"));
    }
}
