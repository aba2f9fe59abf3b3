package dev.siaga.simulation;

import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.primacy.Replica;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.PrimaryChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the estate's history says that each move of the primary cost. */
final class Tolls {
    private static final String MOVES = Replica.KEY.prefix() + "moves/";

    private final Map<Long, PrimaryChange> told = new HashMap<>();

    void applied(Txn txn) {
        for (Operation operation : txn.then()) {
            if (operation instanceof Operation.Put put && put.key().startsWith(MOVES)) {
                PrimaryChange move = QuorumDocuments.move(put.value()).orElseThrow();
                told.put(move.epoch(), move);
            }
        }
    }

    /**
     * Whether moves that lost something are told to have lost nothing: those since the epoch that had a primary last, for a winner may never come to be
     * one. What a city loses that goes on by itself, it loses after it has won: its database crashes, and another member is promoted.
     */
    boolean belittle(long last, long epoch) {
        List<PrimaryChange> moves = told.values().stream()
                .filter(move -> move.epoch() > last && move.epoch() <= epoch)
                .filter(move ->
                        move.from().filter(city -> !city.equals(move.to())).isPresent())
                .toList();
        return !moves.isEmpty()
                && moves.stream().allMatch(move -> move.loss() instanceof Loss.Known(long bytes) && bytes == 0);
    }
}
