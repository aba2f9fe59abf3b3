package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A DBA frees stalled commits with {@code ALTER SYSTEM}, which Patroni's configuration doesn't show. */
@Tag("slow")
class SwitchedOffIT extends WaitingCommitsScenario {
    private static final String REASON = "CommitsNotWaiting";
    private static final Duration NOTICED_WITHIN = Duration.ofSeconds(10);

    @BeforeEach
    void commits_wait() {
        running().commitsWait(true);
        awaitCondition("InStep");
    }

    @Test
    @Order(2)
    @Fault("sync-switched-off")
    void a_failover_waits_for_the_fence_and_reports_its_loss_after_alter_system_has_emptied_the_standby_names()
            throws Exception {
        var noticed = switchOff("synchronous_standby_names = ''");
        running().judges().commitsWait(false);
        var oldData = Divergence.dataFolder(running(), running().estate().awaitPrimary());

        faultBegins();
        lab().cutOff(old().name());
        var seen = replacement("sync-switched-off-failover", others().getLast());
        var diverged = Divergence.bytes(oldData, running().estate().awaitPrimary());
        running().settle();

        var lost = lost().size();
        var told = ToldLoss.of(running().policies(), old());
        var reason = History.moves(status(seen.primary())).getFirst().reason();
        var fenced = reason.equals("HolderLost") && seen.handover().gapMillis() > 0;
        var claimTrue = told.agrees(diverged, lost);
        running()
                .judges()
                .tell(
                        "sync-switched-off condition=False noticed_s=%.1f waited_for_fence=%s lost_rows=%d diverged_bytes=%d told_lost=%s claim_true=%s"
                                .formatted(noticed.toMillis() / 1000.0, fenced, lost, diverged, told, claimTrue));
        assertTrue(fenced, reason);
        assertTrue(lost > 0, "the old city's client wrote until the fence closed");
        assertTrue(claimTrue, told::toString);
    }

    @Test
    @Order(1)
    @Fault("sync-commit-local")
    void the_estate_counts_as_asynchronous_for_as_long_as_synchronous_commit_is_local() throws Exception {
        var noticed = switchOff("synchronous_commit = local");
        var message = running()
                .policies()
                .condition(others().getFirst(), "Synchronous")
                .orElseThrow()
                .getMessage();
        assertTrue(message.contains("synchronous_commit is local"), message);

        alterSystem("RESET synchronous_commit");
        awaitCondition("InStep");

        assertNothingMoved();
        running().judges().tell("sync-commit-local noticed_s=%.1f".formatted(noticed.toMillis() / 1000.0));
    }

    /** Answers how long the quorum's record went on saying that commits wait. */
    private Duration switchOff(String setting) throws SQLException {
        alterSystem("SET " + setting);
        var since = Instant.now();
        running()
                .until(
                        "the record to say that commits don't wait",
                        NOTICED_WITHIN,
                        () -> !running()
                                .policies()
                                .record(old())
                                .orElseThrow()
                                .syncStandbys()
                                .waits());
        var noticed = Duration.between(since, Instant.now());
        awaitCondition(REASON);
        running().until("an Event", PATIENCE, () -> announces(old(), REASON));
        return noticed;
    }

    private void alterSystem(String words) throws SQLException {
        var primary = running().estate().awaitPrimary();
        Superuser.run(primary, "postgres", "ALTER SYSTEM " + words);
        Superuser.ask(primary, "SELECT pg_reload_conf()");
    }

    private void awaitCondition(String reason) {
        running()
                .until(
                        "the condition Synchronous to say " + reason + " in every city",
                        PATIENCE,
                        () -> City.ALL.stream()
                                .allMatch(city -> running()
                                        .policies()
                                        .condition(city, "Synchronous")
                                        .filter(condition ->
                                                condition.getReason().equals(reason))
                                        .filter(condition -> condition
                                                .getStatus()
                                                .equals(reason.equals("InStep") ? "True" : "False"))
                                        .isPresent()));
    }
}
