package dev.siaga.simulation;

import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.DiscardPolicy;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.failover.model.Storage.Copy;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The volumes of one city's members, and the human who approves what Siaga asks for there. */
final class CityStorage {
    private final SimEstate estate;
    private final SimCity city;

    /** Whether the snapshot of a member's present volume is ready; absent while nobody has asked for one. */
    private final Map<Member, Boolean> snapshots = new HashMap<>();

    /** The same, by the ID of the discard. */
    private final Map<String, Map<Member, Boolean>> snapshotsOfRewinds = new HashMap<>();

    private Optional<String> approved = Optional.empty();
    private boolean asked;

    CityStorage(SimEstate estate, SimCity city) {
        this.estate = estate;
        this.city = city;
    }

    Estate approving(Estate policy) {
        DiscardPolicy.Mode mode = estate.mutant.is(Mutant.NO_DISCARD_GATE)
                ? DiscardPolicy.Mode.DELETE
                : estate.scenario.discarding().mode();
        var discard = new DiscardPolicy(mode, approved);
        return discard.equals(policy.discard()) ? policy : Altered.discarding(policy, discard);
    }

    /** The human approves what is asked for now, some seconds later. */
    void asks(Discard discard) {
        if (!asked) {
            asked = true;
            estate.world.after(estate.world.between(2 * World.S, 10 * World.S), () -> {
                asked = false;
                estate.world.trace(() -> "a human approves " + discard);
                approved = Optional.of(discard.id());
                named(discard).forEach(estate.copies::account);
            });
        }
    }

    Storage.Inspection inspect(Discard discard, boolean make) {
        Discarding can = estate.scenario.discarding();
        if (discard.kind() == Discard.Kind.REWIND || discard.kind() == Discard.Kind.REWIND_WITHOUT_COPY) {
            return Storage.Inspection.of(beforeRewind(can, discard, make));
        }
        List<Member> old =
                discard.kind() == Discard.Kind.DELETE_CLAIMS ? olderThan(discard.olderThan()) : named(discard);
        return Storage.Inspection.of(
                switch (can.volumes()) {
                    case RETAINED -> Copy.ASSURED;
                    case DELETED -> old.isEmpty() ? Copy.ASSURED : new Copy.Impossible("no snapshots");
                    case WITH_SNAPSHOTS -> snapshot(snapshots, old, make);
                });
    }

    /** A retained volume is no copy here, and neither is the snapshot of an earlier rewind. */
    private Copy beforeRewind(Discarding can, Discard discard, boolean make) {
        if (can.guards() && discard.kind() == Discard.Kind.REWIND) {
            return Copy.ASSURED;
        }
        return can.volumes() == Discarding.Volumes.WITH_SNAPSHOTS
                ? snapshot(snapshotsOfRewinds.computeIfAbsent(discard.id(), _ -> new HashMap<>()), named(discard), make)
                : new Copy.Impossible("no guards");
    }

    private Copy snapshot(Map<Member, Boolean> ready, List<Member> members, boolean make) {
        for (Member member : members) {
            if (make && ready.putIfAbsent(member, false) == null) {
                estate.copies.account(member);
                estate.world.after(estate.world.between(World.S, 8 * World.S), () -> ready.replace(member, true));
            }
        }
        return members.stream().allMatch(member -> ready.getOrDefault(member, false))
                ? Copy.ASSURED
                : new Copy.Pending("snapshots");
    }

    List<Member> olderThan(Instant instant) {
        return city.members.stream()
                .filter(m -> m.database.log != null)
                .filter(m -> World.BEGAN.plusNanos(m.database.dataSince).isBefore(instant))
                .toList();
    }

    private List<Member> named(Discard discard) {
        return city.members.stream()
                .filter(member -> discard.members().contains(member.name)
                        || discard.members().contains(dev.siaga.rules.failover.model.Member.deleted(member.name)))
                .toList();
    }

    void deleteClaim(Member member) {
        if (estate.scenario.discarding().volumes() == Discarding.Volumes.RETAINED) {
            estate.copies.account(member);
        }
        snapshots.remove(member);
        estate.copies.deletes(member);
        member.wipe();
    }
}
