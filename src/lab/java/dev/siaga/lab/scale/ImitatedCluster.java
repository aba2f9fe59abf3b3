package dev.siaga.lab.scale;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.patroni.ConfigText;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.adapter.patroni.StandbyCluster;
import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** One estate's Patroni cluster in Jakarta. It does at once what its configuration says. */
final class ImitatedCluster {
    private static final String CONFIG = """
            {"ttl": 30, "loop_wait": 10, "retry_timeout": 10, "failsafe_mode": false,%s
             "slots": {"siaga_bandung": {"type": "physical"}, "siaga_surabaya": {"type": "physical"}},
             "postgresql": {"use_pg_rewind": true, "use_slots": true, "parameters": {"wal_log_hints": "on"}}}""";
    private static final String STANDBY = """
            "standby_cluster": {"host": "%s", "port": 5432, "primary_slot_name": "siaga_jakarta"},""";
    private static final String FOLLOWER = """
            {"application_name": "%s", "state": "streaming", "sync_state": "%s"}""";

    /** What a request to change the configuration did. */
    enum Change {
        NONE,
        MADE
    }

    private final boolean followedBandung;
    private final Consumer<Change> loop;
    private String text;
    private PatroniConfig config;

    private ImitatedCluster(String standby, Consumer<Change> loop) {
        this.followedBandung = !standby.isEmpty();
        this.loop = loop;
        this.text = CONFIG.formatted(standby);
        this.config = PatroniConfig.of(text);
    }

    static ImitatedCluster primary() {
        return new ImitatedCluster("", _ -> {});
    }

    /** @param loop is told of each request while the cluster receives nothing: only then Siaga counts its loops */
    static ImitatedCluster following(String bandung, Consumer<Change> loop) {
        return new ImitatedCluster(STANDBY.formatted(bandung), loop);
    }

    synchronized void patch(ObjectNode change) {
        PatroniConfig before = config;
        text = ConfigText.changed(text, change);
        config = PatroniConfig.of(text);
        if (receivesNothing()) {
            loop.accept(config.equals(before) ? Change.NONE : Change.MADE);
        }
    }

    synchronized String configuration() {
        return text;
    }

    boolean followedBandung() {
        return followedBandung;
    }

    synchronized boolean standsBy() {
        return config.standbyCluster().isPresent();
    }

    boolean promoted() {
        return followedBandung && !standsBy();
    }

    synchronized boolean receivesNothing() {
        return config.standbyCluster()
                .flatMap(StandbyCluster::host)
                .filter(Estate.Upstream.NOWHERE.host()::equals)
                .isPresent();
    }

    /** What its primary says of these members, which stream from it. */
    synchronized String followers(List<String> members) {
        String awaited = config.awaited().names().orElse("");
        return members.stream()
                .map(name -> FOLLOWER.formatted(name, awaited.contains('"' + name + '"') ? "quorum" : "async"))
                .collect(Collectors.joining(",", "[", "]"));
    }
}
