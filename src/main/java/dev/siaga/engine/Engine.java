package dev.siaga.engine;

import dev.siaga.adapter.wire.Validity;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.watch.comparison.MemberFacts;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The program that runs a city's database and fails over inside the city. The rest of the operator reaches the database
 * only through this interface, and the rules know only its {@link EngineTraits}.
 */
public interface Engine {
    /** A job that the operator runs for each estate whenever it is due. */
    record Check(String what, Predicate<EstateState> due, Consumer<EstateState> run) {}

    /** @param member empty text for a certificate of the whole city */
    record Certificate(String kind, String member, Validity validity) {}

    /** Polls the members, and stores the observation in the estate. */
    void poll(EstateState estate);

    /** Whether nothing has changed in the members, so that a poll would ask only their leader. It never blocks. */
    boolean leaderIsEnough(EstateState estate);

    List<Check> checks();

    /** Returns what blocked the order, or nothing if it was carried out. Every order is safe to repeat. */
    Optional<String> execute(EstateState estate, Order order);

    /** The members' Pods in the order of their names; empty until they were listed once. */
    Optional<List<Pod>> pods(LocalCity city);

    /** The labels that select those Pods and no others. */
    Map<String, String> selector(LocalCity city);

    /** By the stored configuration, which a member may not have read yet. False if there is none. */
    boolean configuredAsStandby(LocalCity city);

    /** By the stored configuration. False if there is none. */
    boolean configuredAsPrimary(LocalCity city);

    /** What a discard would destroy, and whether a copy outlives it. With {@code copy}, the copies are made now. */
    Storage.Inspection inspect(EstateState estate, Discard discard, boolean copy);

    /**
     * Comes just before the city follows a primary that lacks a part of these members' WAL. Returns what blocked it. An
     * engine that rewinds by itself has nothing to do.
     */
    default Optional<String> beginRewinds(EstateState estate, List<Member.Running> members) {
        return Optional.empty();
    }

    /** Stores in the estate which copies of WAL the members keep, and which rewinds wait for an approval. */
    void readCopies(EstateState estate);

    void expireCopies(EstateState estate);

    /** The same divergence, with the exact end of the old primary's WAL if the engine knows it. */
    Divergence refine(EstateState estate, Divergence shown);

    /** What these members had beyond a fork, if the engine still knows that of each one after the rewind. */
    Optional<Divergence> divergenceAt(EstateState estate, TimelineHistory.Branch fork, Set<String> names);

    /** What the engine itself knows of the facts by which cities are compared. It may ask the member. */
    default Optional<MemberFacts> facts(LocalCity city, Pod pod) {
        return Optional.empty();
    }

    /** The certificates without which the engine can't be reached. */
    List<Certificate> certificates(LocalCity city);
}
