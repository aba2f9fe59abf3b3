package dev.siaga.primacy;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.patroni.PatroniAccess;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.city.PodSelection;
import dev.siaga.city.VanishedPods;
import dev.siaga.engine.Engine;
import dev.siaga.engine.Engines;
import dev.siaga.engine.Order;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.GivenShards;
import dev.siaga.estate.LocalCity;
import dev.siaga.fence.AdmissionManifest;
import dev.siaga.fence.Guard;
import dev.siaga.fence.Permits;
import dev.siaga.operator.Lead;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Refusal;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Shard;
import dev.siaga.patroni.LocalSwitchover;
import dev.siaga.patroni.PatroniAnnotations;
import dev.siaga.patroni.PatroniEngine;
import dev.siaga.patroni.PatroniMembers;
import dev.siaga.patroni.Recloning;
import dev.siaga.patroni.StorageInspector;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Storage;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.inject.Vetoed;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The product's classes as a {@link Replica} needs them: what they ask of Kubernetes, the caller answers. */
final class StandIns {
    private StandIns() {}

    /** Shows the host each order. Patroni's other checks need logical consumers and a PostgreSQL operator, which aren't simulated. */
    static Engines watched(Engine engine, Replica.Host host) {
        var watched = (Engine) Proxy.newProxyInstance(
                Engine.class.getClassLoader(), new Class<?>[] {Engine.class}, (_, method, arguments) -> {
                    if (method.getName().equals("checks") && engine instanceof PatroniEngine) {
                        return engine.checks().stream()
                                .filter(check -> List.of(PatroniEngine.POLLING_AGENTS, PatroniEngine.POLLING_PRIMARY)
                                        .contains(check.what()))
                                .toList();
                    }
                    if (arguments != null && arguments[arguments.length - 1] instanceof Order order) {
                        host.ordered(order);
                    }
                    try {
                        return method.invoke(engine, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        return new Engines(watched, watched);
    }

    static final class Elected extends Lead {
        private final Replica.Host host;

        Elected(Replica.Host host) {
            this.host = host;
        }

        @Override
        public boolean held() {
            return host.leads();
        }
    }

    /** Quarkus would make a second bean of it, for its inherited observer. */
    @Vetoed
    static final class Reported extends Refusals {
        private final Replica.Host host;

        Reported(MeterRegistry meters, Replica.Host host) {
            super(meters);
            this.host = host;
        }

        @Override
        public Refusal refused(Whose whose, String what, Throwable why) {
            host.caught(why);
            return Refusal.of(what, why);
        }
    }

    static final class StoredPermits extends Permits {
        private final Replica.Api api;

        StoredPermits(Replica.Api api) {
            super(null);
            this.api = api;
        }

        @Override
        public boolean seal(EstateState estate, Stored stored) {
            Optional<Boolean> broken = stored.permit() instanceof Permit.Primary p
                    ? api.sealed(p.endedAt(estate.clock().now()))
                    : Optional.empty();
            if (broken.orElse(false)) {
                Permit.Primary last = (Permit.Primary) stored.permit();
                estate.permitSealed(last, last);
            }
            return broken.isPresent() ? broken.get() : super.seal(estate, stored);
        }

        @Override
        public Lease stored(EstateKey estate) {
            return api.permit();
        }

        @Override
        public Lease store(Lease lease, boolean first) {
            api.permit(lease, first);
            return lease;
        }
    }

    static final class StoredSessions extends Sessions {
        private final Replica.Api api;

        private final Replica.Host host;

        StoredSessions(Etcd etcd, Replica.Api api, Replica.Host host, Shard shard) {
            super(etcd, null, host.clock(), shard, "siaga-system");
            this.api = api;
            this.host = host;
        }

        @Override
        public Optional<Proof> renew(Duration length, Duration margin, Consumer<Duration> apiTook) {
            return super.renew(length, margin, apiTook).map(host::believed);
        }

        @Override
        public ConfigMap stored(String name) {
            return api.session(name);
        }

        @Override
        public void store(ConfigMap record, boolean first) {
            api.session(record, first);
        }
    }

    /** The guard stands once it is bound; whether somebody takes it away is tried on real API servers. */
    static final class Bound extends Guard {
        private final Replica.Api api;

        Bound(Replica.Api api) {
            super(null, null, (AdmissionManifest) null);
            this.api = api;
        }

        @Override
        public void check(EstateState estate) {
            if (due(estate)) {
                estate.guard().checking();
                api.bindGuard();
                estate.guard().seen(Optional.empty());
            }
        }

        @Override
        public Optional<String> ensure(EstateState estate) {
            estate.guard().checking();
            api.bindGuard();
            return Optional.empty();
        }
    }

    static final class Only extends EstateRegistry {
        private final List<EstateState> estate;

        Only(PatroniMembers members, OperatorClock clock, EstateState estate) {
            super(
                    null,
                    List.of(members),
                    GivenShards.onlyDefault(),
                    clock,
                    estate.self().name());
            this.estate = List.of(estate);
        }

        @Override
        public Collection<EstateState> all() {
            return estate;
        }

        @Override
        public Optional<EstateState> find(EstateKey key) {
            return Replica.KEY.equals(key) ? Optional.of(estate.getFirst()) : Optional.empty();
        }
    }

    static final class Members extends PatroniMembers {
        private final Replica.Api api;
        private final VanishedPods vanished;
        private final Map<String, PatroniMember> known = new HashMap<>();

        Members(Replica.Api api, VanishedPods vanished) {
            super(null, null);
            this.api = api;
            this.vanished = vanished;
        }

        @Override
        public Optional<List<Pod>> pods(LocalCity city) {
            return Optional.of(api.pods());
        }

        @Override
        public List<Member> vanished(LocalCity city) {
            return vanished.lately(PodSelection.members(city));
        }

        @Override
        public Optional<PatroniMember> member(LocalCity city, Pod pod) {
            return Optional.of(known.computeIfAbsent(
                    pod.getStatus().getPodIP(),
                    ip -> new PatroniMember(
                            URI.create("http://" + ip + ":8008"),
                            new PatroniAccess(Optional.empty(), Optional.empty()))));
        }

        @Override
        public boolean expel(LocalCity city, List<String> names, Instant startedBefore) {
            return api.expel(names, startedBefore);
        }
    }

    static final class ByCaller extends Recloning {
        private final Replica.Api api;

        ByCaller(PatroniMembers members, Replica.Api api) {
            super(null, members, new Noted(api));
            this.api = api;
        }

        @Override
        public Optional<String> deleteOld(EstateView estate, Instant olderThan) {
            return api.deleteOld(olderThan);
        }

        @Override
        public Optional<String> replace(EstateView estate, String member) {
            api.replace(member);
            return Optional.empty();
        }
    }

    static final class Inspected extends StorageInspector {
        private final Replica.Api api;

        Inspected(PatroniMembers members, Replica.Api api) {
            super(null, members, null);
            this.api = api;
        }

        @Override
        public Storage.Inspection inspect(EstateState estate, Discard discard, boolean make) {
            return api.inspect(discard, make);
        }
    }

    static final class Noted extends PatroniAnnotations {
        private final Replica.Api api;

        Noted(Replica.Api api) {
            super(null);
            this.api = api;
        }

        /** Only logical consumers need it, and none is simulated. */
        @Override
        public Optional<byte[]> configuration(LocalCity city) {
            return Optional.empty();
        }

        @Override
        public Optional<Object> lock(LocalCity city) {
            return Optional.of(api.lock());
        }

        @Override
        public boolean unlocked(LocalCity city, Duration ttl, Duration since, Instant now) {
            return api.unlocked(ttl, since, now);
        }

        @Override
        public Optional<LocalSwitchover> switchover(LocalCity city) {
            return api.switchover();
        }

        @Override
        public boolean unlockFor(LocalCity city, String member) {
            return api.unlockFor(member);
        }

        @Override
        public boolean standBy(LocalCity city) {
            return api.standsBy();
        }

        @Override
        public void forgetCluster(LocalCity city) {
            api.forgetCluster();
        }
    }
}
