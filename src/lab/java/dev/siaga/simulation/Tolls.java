package dev.siaga.simulation;

import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.primacy.Replica;
import dev.siaga.quorum.OutagesDocument;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.Outage;
import dev.siaga.rules.failover.model.PrimaryChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Compares what the estate's history says that each change of primary cost with what it did cost, whenever either changes. */
final class Tolls {
    private static final String MOVES = Replica.KEY.prefix() + "moves/";
    private static final String OUTAGES = Replica.KEY.prefix() + OutagesDocument.NAME;

    /**
     * A promotion that left acknowledged writes behind.
     *
     * @param before the epoch that had a primary last: a winner may never come to have one
     * @param common up to where the promoted member has that primary's timeline
     */
    record Lost(long before, long epoch, Timeline timeline, long common, String promoted) {
        long bytes() {
            return timeline.acknowledgedBytesBeyond(common);
        }
    }

    private final Map<Long, PrimaryChange> moves = new HashMap<>();
    private final List<Lost> losses = new ArrayList<>();
    private List<Outage> outages = List.of();
    private boolean changed;

    void applied(Txn txn) {
        for (Operation operation : txn.then()) {
            if (operation instanceof Operation.Put put && put.key().startsWith(MOVES)) {
                changed = true;
                if (put.key().equals(OUTAGES)) {
                    outages = OutagesDocument.read(put.value());
                } else {
                    PrimaryChange move = QuorumDocuments.move(put.value()).orElseThrow();
                    moves.put(move.epoch(), move);
                }
            }
        }
    }

    void lost(Lost loss) {
        losses.add(loss);
        changed = true;
    }

    /** A member may have more of a timeline than the one that was promoted before it. That part is no longer lost. */
    void promotedFrom(Timeline.End from) {
        losses.replaceAll(loss -> loss.timeline() == from.timeline() && loss.common() < from.lsn()
                ? new Lost(loss.before(), loss.epoch(), loss.timeline(), from.lsn(), loss.promoted())
                : loss);
    }

    /** What the history says that isn't true. */
    Optional<String> untruth() {
        if (!changed) {
            return Optional.empty();
        }
        changed = false;
        return losses.stream().flatMap(loss -> untruth(loss).stream()).findFirst();
    }

    private Optional<String> untruth(Lost loss) {
        List<PrimaryChange> rows = rowsOf(loss);
        List<OptionalLong> most = rows.stream().map(Tolls::measuredAtMost).toList();
        long told = most.stream().mapToLong(bytes -> bytes.orElse(0)).sum();
        if (!rows.isEmpty() && most.stream().allMatch(OptionalLong::isPresent) && told < loss.bytes()) {
            return Optional.of(
                    "I4: the promotion of %s in epoch %d lost %d acknowledged bytes, and is told to have lost %s"
                            .formatted(loss.promoted(), loss.epoch(), loss.bytes(), told == 0 ? "nothing" : told));
        }
        boolean hidden = loss.before() < loss.epoch()
                && !rows.isEmpty()
                && rows.stream().allMatch(row -> row.sameCity() && !row.failover())
                && rows.stream()
                        .anyMatch(row -> row.primaries()
                                .after()
                                .filter(next -> next.member().equals(loss.promoted()))
                                .isPresent())
                && !loss.promoted().equals(loss.timeline().writer);
        return hidden
                ? Optional.of(
                        "I4: the promotion of %s in epoch %d lost acknowledged writes of %s, and isn't told as a failover"
                                .formatted(loss.promoted(), loss.epoch(), loss.timeline().writer))
                : Optional.empty();
    }

    private List<PrimaryChange> rowsOf(Lost loss) {
        if (loss.before() == loss.epoch()) {
            return outages.stream()
                    .filter(outage -> outage.epoch() == loss.epoch())
                    .filter(outage -> outage.before()
                            .filter(old -> old.timeline() == loss.timeline().number
                                    && old.member().equals(loss.timeline().writer))
                            .isPresent())
                    .filter(outage -> !outage.after().equals(outage.before()))
                    .map(Outage::row)
                    .toList();
        }
        return moves.values().stream()
                .filter(move -> move.epoch() > loss.before() && move.epoch() <= loss.epoch())
                .toList();
    }

    /** Empty for a loss that is called unknown, or only estimated. */
    private static OptionalLong measuredAtMost(PrimaryChange row) {
        return row.loss() instanceof Loss.Unknown range && row.reported()
                ? range.atMost()
                : row.loss().known();
    }
}
