package dev.siaga.estate;

import dev.siaga.adapter.patroni.Maker;
import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.placement.Placement;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.traffic.Quantiles;
import dev.siaga.rules.traffic.Room;
import dev.siaga.rules.traffic.ServicesState;
import dev.siaga.rules.traffic.Serving;
import dev.siaga.rules.watch.CityFindings;
import dev.siaga.rules.watch.Costs;
import dev.siaga.rules.watch.Finding;
import dev.siaga.rules.watch.Ways;
import dev.siaga.rules.watch.comparison.CityReport;
import dev.siaga.rules.words.SlotCopies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * What this replica knows of its own city apart from the database: placement, services, load, backups and reporting.
 * The heartbeat tells it to the other cities. Each field has one writer, and is empty until it was measured.
 */
public final class CityHealth implements EstateView.Health {
    private final StorageState storage = new StorageState();
    private volatile Optional<Placement> placement = Optional.empty();
    private volatile Map<String, Serving> services = Map.of();
    private volatile ServicesState together = ServicesState.UNKNOWN;
    private volatile OptionalDouble requestsPerSecond = OptionalDouble.empty();
    private volatile OptionalDouble spare = OptionalDouble.empty();
    private volatile Quantiles answered = Quantiles.UNKNOWN;
    private volatile Map<String, Room> rooms = Map.of();
    private volatile Map<String, String> sentTo = Map.of();
    private volatile Map<String, Double> loads = Map.of();
    private volatile Optional<Finding> scaled = Optional.empty();
    private volatile Optional<Finding> poolers = Optional.empty();
    private volatile Optional<String> locked = Optional.empty();
    private volatile Optional<String> engineFault = Optional.empty();
    private volatile Optional<String> agentFault = Optional.empty();
    private volatile Optional<String> unpermitted = Optional.empty();
    private volatile Optional<String> passing = Optional.empty();
    private volatile Optional<Finding> load = Optional.empty();
    private volatile Optional<Finding> latency = Optional.empty();
    private volatile Optional<Finding> backup = Optional.empty();
    private volatile Optional<Finding> reporting = Optional.empty();
    private volatile Optional<Costs> costs = Optional.empty();
    private volatile Optional<Maker> maker = Optional.empty();
    private volatile List<String> stalled = List.of();
    private volatile Optional<Lsn> walFrom = Optional.empty();
    private volatile Optional<SlotCopies> slotCopies = Optional.empty();
    private volatile Optional<CityReport> report = Optional.empty();
    private volatile Optional<Boolean> witnessAnswers = Optional.empty();

    @Override
    public Optional<Boolean> witnessAnswers() {
        return witnessAnswers;
    }

    public void witnessAnswers(Optional<Boolean> seen) {
        witnessAnswers = seen;
    }

    public void placed(Placement seen) {
        placement = Optional.of(seen);
    }

    /** Which PostgreSQL operator runs this city's Patroni. */
    public void madeBy(Optional<Maker> seen) {
        maker = seen.or(() -> maker);
    }

    boolean fencedByPatroni() {
        return maker.filter(Maker::fencedByPatroni).isPresent();
    }

    /** Why this city may not be promoted with Patroni's configuration, or its PostgreSQL operator, with the remedy. */
    Optional<String> unsound(Optional<Observation.Settings> patroni, Timing timing, boolean agents) {
        Maker known = maker.orElse(Maker.NONE);
        return known.refusal()
                .or(() ->
                        patroni.flatMap(settings -> PatroniFence.fault(settings, timing, known.place("ttl"), agents)));
    }

    /**
     * What the last poll has found, with the remedy.
     *
     * @param ofAgents why the fencing agents may not stop a primary
     * @param other why this city may not be promoted although they do
     */
    public void engineFault(Optional<String> ofAgents, Optional<String> other) {
        agentFault = ofAgents;
        engineFault = ofAgents.or(() -> other);
    }

    Optional<String> agentFault() {
        return agentFault;
    }

    Optional<String> engineFault() {
        return engineFault;
    }

    @Override
    public Optional<Placement> placement() {
        return placement;
    }

    /** Which of this city's own instances serve each of its services, as far as that is known, and how all services stand together. */
    public void serving(Map<String, Serving> seen, ServicesState all) {
        services = Map.copyOf(seen);
        together = all;
    }

    /** How many requests a second its users send, and how many more it could take. */
    public void loaded(OptionalDouble requests, OptionalDouble more) {
        requestsPerSecond = requests;
        spare = more;
    }

    /** How far each service can be scaled, and to which other city its users are sent, if any. */
    public void roomed(Map<String, Room> seen, Map<String, String> sent) {
        rooms = Map.copyOf(seen);
        sentTo = Map.copyOf(sent);
    }

    public void peaked(Map<String, Double> made) {
        loads = Map.copyOf(made);
    }

    /** How many requests per second this city's own users made of each service at most lately, as far as that is known. */
    public Map<String, Double> loads() {
        return loads;
    }

    /** Whether there are as many instances as those who come need; empty where nobody is told what scales them. */
    public void scaled(Optional<Finding> seen) {
        scaled = seen;
    }

    @Override
    public Optional<Finding> scaled() {
        return scaled;
    }

    public void poolers(Optional<Finding> seen) {
        poolers = seen;
    }

    @Override
    public Optional<Finding> poolers() {
        return poolers;
    }

    /** The latency of its users' requests. */
    public void answered(Quantiles seen) {
        answered = seen;
    }

    /** The findings about its load and its latency. */
    public void judged(Optional<Finding> ofLoad, Optional<Finding> ofLatency) {
        load = ofLoad;
        latency = ofLatency;
    }

    public void backedUp(Optional<Finding> seen) {
        backup = seen;
    }

    public void costing(Optional<Costs> seen) {
        costs = seen;
    }

    /** The replicas that have received no WAL for long. */
    public void stalled(List<String> members) {
        stalled = List.copyOf(members);
    }

    /** From where on its primary keeps WAL, while another city needs to know. */
    public void keepsWal(Optional<Lsn> from) {
        walFrom = from;
    }

    public void copiedSlots(Optional<SlotCopies> ofLeader) {
        slotCopies = ofLeader;
    }

    public void compared(Optional<CityReport> found) {
        report = found;
    }

    public void reporting(Optional<Finding> seen) {
        reporting = seen;
    }

    /**
     * Whether the engine accepts changes by Siaga. Each text has its remedy.
     *
     * @param refusal why it refuses them
     * @param soon why it will refuse them after a restart of the operator
     */
    public void admitted(Optional<String> refusal, Optional<String> soon) {
        locked = refusal;
        passing = soon;
    }

    /** Why the API server refuses writes of this city's permit, if it does. */
    public void permitted(Optional<String> refusal) {
        unpermitted = refusal;
    }

    /** Why this city couldn't be promoted, with the remedy. */
    public Optional<String> locked() {
        return locked.or(() -> unpermitted);
    }

    CityFindings findings() {
        return new CityFindings(
                load,
                latency,
                backup,
                reporting,
                Optional.empty(),
                maker.map(Maker::word),
                Ways.UNKNOWN,
                costs,
                walFrom.map(Lsn::bytes),
                false,
                slotCopies,
                report);
    }

    @Override
    public CityTraffic traffic() {
        return new CityTraffic(services, requestsPerSecond, spare, answered, rooms, sentTo);
    }

    public Heartbeat.Standing standing() {
        List<String> degraded = new ArrayList<>(findings().degraded());
        passing.ifPresent(degraded::add);
        stalled.forEach(member -> degraded.add("its member %s receives no WAL".formatted(member)));
        new TreeMap<>(services).forEach((service, serving) -> {
            if (serving != Serving.MAIN) {
                degraded.add("its service %s %s"
                        .formatted(service, serving == Serving.BACKUP ? "runs on the backup" : "is down"));
            }
        });
        return new Heartbeat.Standing(placement.flatMap(Placement::violation), services(), degraded)
                .fitness(report.filter(CityReport::unfit).isPresent() ? Heartbeat.Fitness.UNFIT : Heartbeat.Fitness.FIT)
                .witnessDown(!witnessAnswers.orElse(true));
    }

    private Heartbeat.Services services() {
        return switch (together.verdict()) {
            case UNKNOWN -> Heartbeat.Services.UNKNOWN;
            case DOWN -> Heartbeat.Services.DOWN;
            case WORKING -> together.reliable() ? Heartbeat.Services.WORKING : Heartbeat.Services.FAILING;
        };
    }

    @Override
    public Optional<String> archiveGap() {
        return storage.archiveGap();
    }

    public StorageState storage() {
        return storage;
    }
}
