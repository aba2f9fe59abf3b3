package dev.siaga.simulation;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.postgres.Listening;
import dev.siaga.patroni.LocalSwitchover;
import dev.siaga.primacy.Replica;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.simulation.SimKube.Written;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What one city's Kubernetes API does for its operators, and what else they ask of the world around them. */
final class CityApi implements Replica.Api {
    private final SimEstate estate;
    private final SimCity city;
    private final Mutant mutant;

    CityApi(SimEstate estate, SimCity city) {
        this.estate = estate;
        this.city = city;
        this.mutant = estate.mutant;
    }

    @Override
    public Lease permit() {
        return city.kube.operators(city.kube::storedPermit);
    }

    @Override
    public void permit(Lease next, boolean first) {
        city.kube.operators(() -> {
            city.kube.storePermit(next, first);
            estate.witness.permitted(city);
            return true;
        });
    }

    @Override
    public Optional<Boolean> sealed(boolean ended) {
        return mutant.sealed(ended);
    }

    @Override
    public ConfigMap session(String name) {
        return city.kube.operators(() -> city.kube.session(name));
    }

    @Override
    public void session(ConfigMap next, boolean first) {
        city.kube.operators(() -> {
            city.kube.storeSession(next, first);
            return true;
        });
    }

    @Override
    public List<Pod> pods() {
        List<Pod> pods = new ArrayList<>();
        for (Member member : city.members) {
            if (!member.vanished()) {
                boolean taken = mutant.is(Mutant.SILENT_IS_GONE) && !member.answering();
                pods.add(taken ? member.stoppedPod() : member.pod());
            }
        }
        return pods;
    }

    @Override
    public boolean expel(List<String> names, Instant startedBefore) {
        return city.kube.operators(() -> {
            city.members.stream()
                    .filter(m -> names.contains(m.name))
                    .filter(m -> Instant.parse(m.pod().getMetadata().getCreationTimestamp())
                            .isBefore(startedBefore))
                    .forEach(Member::expel);
            return true;
        });
    }

    @Override
    public void bindGuard() {
        city.kube.operators(() -> city.kube.bound = true);
    }

    @Override
    public Optional<String> deleteOld(Instant olderThan) {
        return city.kube.operators(() -> {
            List<Member> old = city.storage.olderThan(olderThan);
            old.forEach(city.storage::deleteClaim);
            return old.isEmpty() ? Optional.empty() : Optional.of("waiting for members to end");
        });
    }

    @Override
    public void replace(String member) {
        city.kube.operators(() -> {
            city.named(member).filter(_ -> !mutant.is(Mutant.NO_MEMBER_CLONED)).ifPresent(city.storage::deleteClaim);
            return true;
        });
    }

    @Override
    public Storage.Inspection inspect(Discard discard, boolean make) {
        return city.kube.operators(() -> city.storage.inspect(discard, make));
    }

    @Override
    public void forgetCluster() {
        city.kube.operators(() -> {
            city.kube.initialized = false;
            return true;
        });
    }

    /** The address leads to whoever is primary there. */
    @Override
    public Optional<Duration> roundTrip(Estate.Upstream address, Duration patience) {
        int to = estate.cityAt(address.host());
        boolean there = estate.network.bothWays(city.index, to)
                && !estate.cities.get(to).balancer.down
                && estate.cities.get(to).members.stream()
                        .anyMatch(m -> m.database.state == Postgres.State.PRIMARY && !m.database.frozen);
        long takes = there
                ? estate.network.delay(city.index, to) + estate.network.delay(to, city.index)
                : patience.toNanos();
        estate.world.running.sleep(takes);
        return there ? Optional.of(Duration.ofNanos(takes)) : Optional.empty();
    }

    @Override
    public Listening listens(String host, int port) {
        return city.members.stream()
                .filter(member -> member.address.equals(host) && member.up())
                .findFirst()
                .map(member -> member.database.state == Postgres.State.DOWN ? Listening.NO : Listening.YES)
                .orElse(Listening.UNKNOWN);
    }

    @Override
    public Object lock() {
        return mutant.is(Mutant.SEAL_UNSEEN)
                ? new Object()
                : city.kube.operators(() -> city.kube.lock().version());
    }

    @Override
    public boolean unlocked(Duration ttl, Duration since, Instant now) {
        return city.kube.operators(() -> {
            SimKube.Lock lock = city.kube.lock();
            Instant at = now.minus(since);
            return lock.renewTime().isBefore(lock.leader().isEmpty() ? at : at.minus(ttl));
        });
    }

    @Override
    public boolean unlockFor(String member) {
        SimKube.Lock read = city.kube.operators(city.kube::lock);
        return !read.leader().isEmpty()
                && !read.leader().equals(member)
                && city.kube.operators(() ->
                        city.kube.write(new SimKube.Lock("", read.renewTime(), 0), read.version()) == Written.DONE);
    }

    @Override
    public Optional<LocalSwitchover> switchover() {
        return Optional.of(city.kube.candidate)
                .filter(name -> !name.isEmpty() && city.kube.answersPatroni())
                .map(name -> new LocalSwitchover(Optional.empty(), Optional.of(name)));
    }

    @Override
    public boolean standsBy() {
        return city.kube.operators(() -> city.kube.config.standby());
    }

    @Override
    public AgentClient agents() {
        return new AgentPort(city);
    }
}
