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
        if (discard.kind() == Discard.Kind.REWIND) {
            return Storage.Inspection.of(can.guards() ? Copy.ASSURED : new Copy.Impossible("no guards"));
        }
        List<Member> old =
                discard.kind() == Discard.Kind.DELETE_CLAIMS ? olderThan(discard.olderThan()) : named(discard);
        return Storage.Inspection.of(
                switch (can.volumes()) {
                    case RETAINED -> Copy.ASSURED;
                    case DELETED -> old.isEmpty() ? Copy.ASSURED : new Copy.Impossible("no snapshots");
                    case WITH_SNAPSHOTS -> snapshot(old, make);
                });
    }

    private Copy snapshot(List<Member> members, boolean make) {
        for (Member member : members) {
            if (make && snapshots.putIfAbsent(member, false) == null) {
                estate.copies.account(member);
                estate.world.after(estate.world.between(World.S, 8 * World.S), () -> snapshots.replace(member, true));
            }
        }
        return members.stream().allMatch(member -> snapshots.getOrDefault(member, false))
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
