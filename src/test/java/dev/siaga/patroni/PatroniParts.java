package dev.siaga.patroni;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.engine.Engine;
import dev.siaga.engine.Engines;
import dev.siaga.engine.SwitchoverCheckpoint;
import dev.siaga.engine.WaitingCommits;
import dev.siaga.quorum.Moves;
import java.util.concurrent.Executor;

/** Patroni as an engine, made of the parts that a test needs. Each part that it doesn't give is null. */
public final class PatroniParts {
    public PatroniClient client;
    public PatroniMembers members;
    public PatroniAnnotations notes;
    public OperatorResource resources;
    public PatroniPoller poller;
    public Recloning recloning;
    public StorageInspector inspector;
    public Moves moves;
    public AgentClient agents;
    public Executor threads;

    public static Engines with(PatroniMembers members) {
        var parts = new PatroniParts();
        parts.members = members;
        return parts.engines();
    }

    public static Engines with(PatroniAnnotations notes) {
        var parts = new PatroniParts();
        parts.notes = notes;
        return parts.engines();
    }

    public Engines engines() {
        return new Engines(engine(), null);
    }

    public Engine engine() {
        var consumers = new LogicalConsumers(notes, members, agents);
        var orders = new PatroniOrders(
                client, members, notes, resources, recloning, new SwitchoverCheckpoint(agents, threads), consumers);
        return new PatroniEngine(
                client,
                members,
                notes,
                poller,
                inspector,
                orders,
                moves,
                new WriteAccessCheck(null, null, members, resources),
                new PrimaryPoll(members, agents, threads),
                consumers,
                new AgentPoll(members, agents, threads),
                new WaitingCommits(agents));
    }
}
