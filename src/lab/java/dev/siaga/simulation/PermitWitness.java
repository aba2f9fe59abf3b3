package dev.siaga.simulation;

import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.words.City;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Watches the cities' permits for the invariants I2 and I3. */
final class PermitWitness {
    private static final String FENCED = "\"fencedEpoch\":";

    private final SimEstate estate;
    private final Consumer<String> violated;
    /** Under which epochs a permit was written that lets somebody be primary, and whose. A backup of the quorum may forget an epoch, not these. */
    private final Map<Long, City> written = new HashMap<>();

    private final long[] fencedTold;

    PermitWitness(SimEstate estate, Consumer<String> violated) {
        this.estate = estate;
        this.violated = violated;
        this.fencedTold = new long[estate.names.size()];
    }

    /** Notes under which epoch each city has told that it is fenced. */
    void told(Txn txn) {
        for (Operation operation : txn.then()) {
            for (SimCity city : estate.cities) {
                if (operation instanceof Operation.Put put && put.key().equals(city.beaconKey)) {
                    fencedTold[city.index] = fencedEpoch(put.value());
                }
            }
        }
    }

    private static long fencedEpoch(String beacon) {
        int from = beacon.indexOf(FENCED) + FENCED.length();
        int to = from;
        while (Character.isDigit(beacon.charAt(to))) {
            to++;
        }
        return Long.parseLong(beacon, from, to, 10);
    }

    /** I2: a city that says that it is fenced under an epoch gets no permit under it by which a member could renew, unless it has taken that back. */
    void written(SimCity city) {
        if (!(city.kube.permit() instanceof Permit.Primary permit)) {
            return;
        }
        if (permit.epoch() <= fencedTold[city.index] && runsFor(city, permit)) {
            violated.accept("I2: %s has told that it is fenced under epoch %d, and its permit runs again"
                    .formatted(city.name, permit.epoch()));
        }
        City first = written.putIfAbsent(permit.epoch(), city.city);
        if (first != null && !first.equals(city.city)) {
            violated.accept("I3: %s writes a permit under epoch %d, which was %s's"
                    .formatted(city.name, permit.epoch(), first));
        }
    }

    /** I3: no epoch is won under which somebody had a permit. */
    void won(Quorum.Holder winner) {
        if (written.containsKey(winner.epoch())) {
            violated.accept("I3: %s wins epoch %d, under which %s had its permit"
                    .formatted(winner.city(), winner.epoch(), written.get(winner.epoch())));
        }
    }

    /** I2: a permit ends before the quorum can give its epoch away, by the clock of every member that it could let renew. */
    void expired(Quorum.Holder last) {
        SimCity city = estate.cities.get(estate.names.indexOf(last.city()));
        if (city.kube.permit() instanceof Permit.Primary permit
                && permit.epoch() == last.epoch()
                && runsFor(city, permit)) {
            violated.accept("I2: the key of epoch %d has expired, and by a clock of %s the permit has not"
                    .formatted(permit.epoch(), last.city()));
        }
    }

    /** By the clock of any member. */
    private boolean runsFor(SimCity city, Permit.Primary permit) {
        for (Member member : city.members) {
            if (World.BEGAN.plusNanos(estate.world.now() + member.skew).isBefore(permit.until())) {
                return true;
            }
        }
        return false;
    }
}
