package dev.siaga.quorum;

import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.OutageSight;
import dev.siaga.estate.QuorumReading;
import dev.siaga.rules.failover.model.Outage;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.failover.report.OutageLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The outages of an estate at the quorum that began no epoch. Each call is safe to repeat, and asks the quorum only if there is news. */
public final class Outages {
    private final Etcd etcd;

    Outages(Etcd etcd) {
        this.etcd = etcd;
    }

    /** Records what this replica has seen. Only the holder may: afterwards the outage belongs to the next epoch. */
    public void record(EstateState estate) {
        QuorumReading reading = estate.reading();
        reading.heldBy(estate.self())
                .ifPresent(held -> reading.move(held.epoch()).ifPresent(move -> {
                    OutageSight.Seen seen = estate.lastReign().outages().in(held.epoch());
                    var log = new OutageLog(held, move, estate.clock().now());
                    change(
                            estate,
                            rows -> log.with(rows, seen.outages(), seen.writable()),
                            List.of(new Compare.ValueIs(
                                    estate.key().holderKey(), QuorumDocuments.holder(estate.self(), held.epoch()))));
                }));
    }

    /** Notes how much WAL the old primary had beyond the fork of a failover inside this city. */
    public void measured(EstateState estate, TimelineHistory.Branch fork, long bytes) {
        amend(estate, fork, row -> row.measured(bytes));
    }

    /** Notes the transactions in that WAL. Each member reports what it had, and the old primary had most. */
    public void listed(EstateState estate, TimelineHistory.Branch fork, PrimaryChange.Transactions lost) {
        amend(
                estate,
                fork,
                row -> row.transactions()
                                .filter(known -> known.count() >= lost.count())
                                .isPresent()
                        ? row
                        : row.listed(lost));
    }

    private void amend(EstateState estate, TimelineHistory.Branch fork, UnaryOperator<Outage> amended) {
        change(
                estate,
                rows -> rows.stream()
                        .map(row -> row.leftAt(fork) && row.city().equals(estate.self()) ? amended.apply(row) : row)
                        .toList(),
                List.of());
    }

    private void change(EstateState estate, UnaryOperator<List<Outage>> changed, List<Compare> conditions) {
        String key = estate.key().prefix() + OutagesDocument.NAME;
        List<Outage> known = estate.reading().outages();
        if (changed.apply(known).equals(known)
                || !(etcd.get(key, estate.patience())
                        instanceof QuorumAnswer.Answered<Optional<KeyValue>>(Optional<KeyValue> pair, Revision _))) {
            return;
        }
        List<Outage> stored =
                pair.map(KeyValue::value).map(OutagesDocument::read).orElse(List.of());
        List<Outage> next = changed.apply(stored);
        if (!next.equals(stored)) {
            List<Compare> all = new ArrayList<>(conditions);
            all.add(pair.<Compare>map(found -> new Compare.ModifiedAt(key, found.modRevision()))
                    .orElseGet(() -> Compare.absent(key)));
            etcd.applied(
                    Txn.when(all.toArray(Compare[]::new)).then(new Operation.Put(key, OutagesDocument.write(next), 0)),
                    estate.patience());
        }
    }
}
