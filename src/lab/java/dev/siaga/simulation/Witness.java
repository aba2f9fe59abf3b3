package dev.siaga.simulation;

import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.engine.Order;
import dev.siaga.primacy.Replica;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.words.City;
import dev.siaga.simulation.Timeline.End;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Watches every step of a history for the invariants of the design. It sees the truth, which nobody in the estate does. */
final class Witness implements SimEtcd.Witness {
    private static final long DIGEST_FACTOR = 1_000_003;

    /** An invariant that a history broke. */
    static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1;

        Violation(String what) {
            super(what);
        }
    }

    /** {@code leader}: who had the lock when no other could be given it, and is promoted without being compared anew; else empty. */
    record Win(City city, long epoch, long at, boolean planned, long bearable, EpochRecord record, String leader) {}

    private final SimEstate estate;
    private final List<Member> accepting = new ArrayList<>();
    final Map<Long, Win> wins = new HashMap<>();
    private final Map<String, EnumSet<Reason>> decisions = new HashMap<>();

    /** Of every decision and every order to an engine so far, each with its time and city. */
    long digest;

    private final PermitWitness permits;
    private Optional<Quorum.Holder> holder = Optional.empty();
    private final Reigns reigns = new Reigns();
    final Losses losses;
    private String lastPosition = "";
    private String lastRecord = "";
    private Timeline current;
    private long promotedUnder;
    private long holderLease;
    /** The quorum says that a failover loses no acknowledged write. */
    boolean relied;

    private boolean contendsPlanned;
    private boolean contendsSealed;
    /** Old primaries that went on while another city took over, since nobody acknowledges their writes. */
    private final Set<Member> outlived = new HashSet<>();

    BiConsumer<String, SimCity> moments = (what, city) -> {};
    int failovers;
    int switchovers;

    Witness(SimEstate estate) {
        this.estate = estate;
        this.losses = new Losses(estate);
        this.permits = new PermitWitness(estate, this::violated);
    }

    void began(Timeline first) {
        current = first;
    }

    List<Member> accepting() {
        return accepting;
    }

    Optional<Quorum.Holder> holder() {
        return holder;
    }

    /** The epoch's record as it was written last. */
    Optional<EpochRecord> record() {
        return Replica.epochOf(lastRecord);
    }

    TreeSet<String> decisions() {
        TreeSet<String> all = new TreeSet<>();
        decisions.forEach((decision, reasons) -> reasons.forEach(reason -> all.add(decision + "/" + reason.word())));
        return all;
    }

    void violated(String what) {
        estate.world.trace(() -> "VIOLATION " + what);
        estate.world.fail(new Violation(what));
    }

    void decided(SimCity city, FailoverDecision decision) {
        digest = digest * DIGEST_FACTOR
                + Objects.hash(
                        estate.world.now(),
                        city.name,
                        decision.action(),
                        decision.reason().word(),
                        decision.message());
        decisions
                .computeIfAbsent(decision.action(), ignored -> EnumSet.noneOf(Reason.class))
                .add(decision.reason());
        if (decision instanceof FailoverDecision.AcquireEpoch) {
            contendsPlanned = decision.reason() == Reason.SWITCHED_OVER;
            contendsSealed = decision.reason() == Reason.HOLDER_SEALED;
        }
        moments.accept(decision.action(), city);
    }

    void ordered(SimCity city, Order order) {
        digest = digest * DIGEST_FACTOR
                + Objects.hash(estate.world.now(), city.name, order.getClass().getSimpleName());
    }

    /** I1, at every change of what accepts writes. */
    void accepting(Member member, boolean before, boolean now) {
        if (before == now) {
            return;
        }
        estate.world.trace(
                () -> member.name + (now ? " accepts writes" : " accepts no writes") + " at " + member.database.log);
        if (!now) {
            accepting.remove(member);
            outlived.remove(member);
            return;
        }
        for (Member other : accepting) {
            if (other.city != member.city && (other.database.commits.alone() || member.database.commits.alone())) {
                violated("I1: %s accepts writes while %s does".formatted(member.name, other.name));
            }
        }
        accepting.add(member);
        moments.accept("accepting", member.city);
    }

    /** I1 and I4 where commits wait for others: once another city has gone on, nothing of the old primary's is acknowledged any more. */
    void acknowledged(Postgres database, boolean alone) {
        database.log.timeline().writer = database.member.name;
        if (!alone && current != database.log.timeline() && !wins.isEmpty()) {
            violated("I1: a write is acknowledged by %s on timeline %s, and the estate is on %s"
                    .formatted(database.member.name, database.log.timeline().number, current.number));
        }
    }

    @Override
    public void committed(Txn txn, Map<String, KeyValue> before) {
        losses.applied(txn);
        EpochRecord record = null;
        for (Operation operation : txn.then()) {
            if (operation instanceof Operation.Put put && put.key().equals(Replica.KEY.epochKey())) {
                KeyValue old = before.get(Replica.KEY.holderKey());
                record = old == null ? Replica.epochOf(put.value()).orElseThrow() : null;
                if (record != null) {
                    lastPosition = position(put.value());
                }
            }
        }
        for (Operation operation : txn.then()) {
            if (operation instanceof Operation.Put put && put.key().equals(Replica.KEY.holderKey())) {
                KeyValue old = before.get(put.key());
                holderLease = put.lease();
                if (old == null || !old.value().equals(put.value())) {
                    won(Replica.holderOf(put.value()).orElseThrow(), old, record);
                }
            } else if (operation instanceof Operation.Delete delete
                    && delete.key().equals(Replica.KEY.holderKey())
                    && before.containsKey(delete.key())) {
                SimCity released = holder.map(h -> city(h.city())).orElse(estate.cities.getFirst());
                holder = Optional.empty();
                estate.world.trace(() -> "the holder's key is given back");
                moments.accept("released", released);
            }
        }
        permits.told(txn);
        boolean gives = txn.then().stream().anyMatch(Operation.Delete.class::isInstance);
        for (Operation operation : txn.then()) {
            if (!gives && operation instanceof Operation.Put put && put.key().equals(Replica.KEY.epochKey())) {
                told(put.value(), record != null);
            }
        }
    }

    void permitted(SimCity city) {
        permits.written(city);
        moments.accept("permit", city);
    }

    /** The position of the primary as its city last told it, and when it told a new one; what was won with is no primary's. */
    private void told(String document, boolean wins) {
        lastRecord = document;
        relied = document.contains("\"waits\":true");
        String position = position(document);
        if (!wins && !position.equals(lastPosition)) {
            reigns.told(estate.world.now());
        }
        lastPosition = position;
    }

    private static String position(String document) {
        int at = document.indexOf("\"position\":");
        return document.substring(at, document.indexOf(',', at));
    }

    @Override
    public void expired(KeyValue pair) {
        if (pair.key().equals(Replica.KEY.holderKey())) {
            estate.world.trace(() -> "the holder's key has expired");
            holder.ifPresent(permits::expired);
            holder = Optional.empty();
            moments.accept("expired", estate.cities.getFirst());
        }
    }

    @Override
    public void kept(long lease) {
        holder.filter(h -> lease == holderLease).ifPresent(h -> moments.accept("kept", city(h.city())));
    }

    /** What the quorum says after a restore is what holds, right or wrong: nobody can know of later writes than it does. */
    @Override
    public void restored(Map<String, KeyValue> now, long savedAt) {
        reigns.forget(savedAt);
        KeyValue record = now.get(Replica.KEY.epochKey());
        lastPosition = record == null ? "" : position(record.value());
        KeyValue pair = now.get(Replica.KEY.holderKey());
        holder = pair == null ? Optional.empty() : Replica.holderOf(pair.value());
        holderLease = pair == null ? 0 : pair.lease();
        estate.world.trace(() -> "the quorum is restored, the holder is " + holder);
    }

    /** I2 and I3, when an epoch is won: nobody else accepts writes any more, and no epoch is won twice. */
    private void won(Quorum.Holder winner, KeyValue old, EpochRecord record) {
        estate.world.trace(() -> winner.city() + " wins epoch " + winner.epoch());
        if (old != null && !contendsSealed) {
            violated("I3: %s takes primacy from %s, which holds it".formatted(winner, old.value()));
            return;
        }
        holder = Optional.of(winner);
        permits.won(winner);
        for (Member member : accepting) {
            if (member.city.city.equals(winner.city())) {
                continue;
            }
            if (member.database.commits.alone()
                    || estate.scenario.alwaysWaitForFence()
                    || !contendsSealed && !outlived.contains(member)) {
                violated("I2: %s wins epoch %d while %s accepts writes"
                        .formatted(winner.city(), winner.epoch(), member.name));
            }
            outlived.add(member);
        }
        boolean moved = !wins.isEmpty()
                && !wins.values().stream()
                        .max((a, b) -> Long.compare(a.epoch(), b.epoch()))
                        .orElseThrow()
                        .city()
                        .equals(winner.city());
        if (moved && estate.scenario.operatorsOnly()) {
            violated("I5: operators were restarted, and primacy moved to " + winner.city());
        }
        if (moved) {
            failovers++;
            switchovers += contendsPlanned ? 1 : 0;
        }
        SimKube kube = city(winner.city()).kube;
        wins.put(
                winner.epoch(),
                new Win(
                        winner.city(),
                        winner.epoch(),
                        estate.world.now(),
                        moved && contendsPlanned,
                        reigns.lastSeconds(
                                estate.scenario.timing().recoveryPoint().toNanos()),
                        record,
                        kube.permit() instanceof Permit.Standby
                                ? ""
                                : kube.lock().leader()));
        reigns.begin();
        moments.accept("won", city(winner.city()));
    }

    private SimCity city(City name) {
        return estate.cities.get(estate.names.indexOf(name));
    }

    /** I3 and I4, when a database leaves recovery. */
    void promoted(Member member, End from) {
        SimCity city = member.city;
        if (!from.timeline().system.equals(Member.SYSTEM)) {
            return; // it has none of the estate's data, and must not last: SimEstate.unsettled
        }
        if (!city.kube.bound && wins.isEmpty()) {
            current = member.database.log.timeline();
            return;
        }
        Permit permit = city.kube.permitFelt(estate.scenario
                .timing()
                .demotionGrace(new Observation.Missing(""))
                .toNanos());
        Optional<Win> win = Optional.ofNullable(permit instanceof Permit.Primary p ? wins.get(p.epoch()) : null);
        if (win.isEmpty() || !win.get().city().equals(city.city)) {
            violated("I3: %s is promoted under the permit %s".formatted(member.name, permit));
            return;
        }
        if (win.get().epoch() < promotedUnder && !member.database.commits.alone()) {
            outlived.add(member); // nobody receives from it, and so it tells nobody of a write
            return;
        }
        if (win.get().epoch() == promotedUnder && !city.kube.lock().leader().equals(member.name)) {
            return; // Patroni has given the lock to another one: what this one still writes is lost within its city
        }
        losses.judge(member, from, win.get(), current, promotedUnder);
        promotedUnder = win.get().epoch();
        current = member.database.log.timeline();
    }
}
