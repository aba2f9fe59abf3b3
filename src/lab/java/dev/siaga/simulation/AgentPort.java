package dev.siaga.simulation;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.DatabaseStatus;
import dev.siaga.adapter.agent.FenceStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;

/** How an operator reaches the agents of its city. Dirty pages, connections and logical consumers aren't simulated. */
final class AgentPort extends AgentClient {
    private final SimCity city;

    AgentPort(SimCity city) {
        super(null, null);
        this.city = city;
    }

    @Override
    public FenceStatus fence(Pod pod) throws IOException {
        return agent(pod).fence();
    }

    @Override
    public DatabaseStatus database(Pod pod) throws IOException {
        return agent(pod).database().orElseThrow(() -> new IOException("PostgreSQL can't be queried"));
    }

    @Override
    public void checkpoint(Pod pod, Duration timeout) throws IOException {
        database(pod);
    }

    @Override
    public void freeConnections(Pod pod) throws IOException {
        database(pod);
    }

    @Override
    public void rewind(Pod pod, long timeline) throws IOException {
        agent(pod).rewind.begin(timeline);
    }

    @Override
    public void allowRewind(Pod pod, String id) throws IOException {
        agent(pod).rewind.allow(id);
    }

    private SimAgent agent(Pod pod) throws IOException {
        return city.named(pod.getMetadata().getName())
                .flatMap(member -> member.agent)
                .filter(agent -> agent.serving() && city.blind == 0)
                .orElseThrow(() -> new IOException("no answer"));
    }
}
