package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.api.v1alpha1.PendingDiscard;
import dev.siaga.cli.Plugin;
import dev.siaga.lab.City;
import dev.siaga.lab.Command;
import dev.siaga.lab.Tools;
import dev.siaga.lab.client.Attempt;
import dev.siaga.rules.words.Shortened;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An asynchronous primary is partitioned under load and returns. What it alone had is kept, listed and read again. */
@Tag("slow")
class LostRowsIT extends FaultScenario {
    private static final String ORDERS = "orders.public.orders";
    private static final String AS_POSTGRES =
            "export PATH=$0:$PATH; exec setpriv --reuid=postgres --regid=postgres --clear-groups \"$@\"";

    @Test
    @Order(1)
    @Fault("lost-rows")
    void the_lost_transactions_are_listed_and_the_recipe_of_the_manual_recovers_their_rows(@TempDir Path folder)
            throws Exception {
        var oldPrimary = running().estate().awaitPrimary();
        var data = Divergence.dataFolder(running(), oldPrimary);
        Command.run(List.of("chown", "postgres", folder.toString()));

        var primary = partition("lost-rows-failover");
        running().settle();
        running()
                .until(
                        "the lost transactions in the history",
                        PATIENCE,
                        () -> History.moves(status(old())).getFirst().lostTransactions() != null);
        siaga("lost");
        var listed = new ObjectMapper().readTree(siaga("lost", "-o", "json"));
        Set<Long> xids = listed.path("transactions")
                .valueStream()
                .filter(one -> one.path("tables").path(0).path("name").asText().equals(ORDERS))
                .map(one -> one.path("xid").asLong())
                .collect(Collectors.toSet());

        var kept = data.resolveSibling("siaga-kept-wal")
                .resolve(Path.of(listed.path("folder").asText()).getFileName());
        Command.run(List.of("cp", "-a", kept.toString(), folder + "/kept"));
        var recovered = recover(folder, listed.path("timeline").asLong());
        recovered.keySet().removeAll(running().estate().rows());

        var lost = lost().stream().map(Attempt::n).collect(Collectors.toSet());
        var attempts = City.ALL.stream()
                .flatMap(city -> running().judges().journal(city).attempts().stream())
                .map(Attempt::n)
                .collect(Collectors.toSet());
        running()
                .judges()
                .tell("lost-rows lost_rows=%d listed=%d recovered=%d committed_unacknowledged=%d"
                        .formatted(lost.size(), xids.size(), recovered.size(), recovered.size() - lost.size()));
        // A replica that has received everything keeps an equal copy.
        assertEquals(old().name(), listed.path("context").asText());
        assertFalse(lost.isEmpty(), "the old city's client wrote until the fence closed");
        assertTrue(recovered.keySet().containsAll(lost));
        assertEquals(xids, Set.copyOf(recovered.values()));
        // A commit whose answer the partition has cut off is lost too, though no client was told of it.
        assertTrue(attempts.containsAll(recovered.keySet()) && recovered.size() - lost.size() <= City.ALL.size());
        running()
                .until(
                        "the Incident to have the totals",
                        PATIENCE,
                        () -> new Incidents(lab())
                                .in(primary).stream()
                                        .map(Serialization::asJson)
                                        .anyMatch(incident ->
                                                incident.contains("%s (%d inserted".formatted(ORDERS, xids.size()))));
    }

    @Test
    @Order(2)
    @Fault("discard-asked")
    void with_ask_the_old_primary_keeps_its_rows_until_a_human_approves_and_a_pause_holds_even_that() throws Exception {
        patchPolicy("{\"discard\": \"Ask\"}");
        partition("discard-asked-failover");
        lab().healAll();
        awaitDecision(List.of(old()), "AwaitingApproval");
        running()
                .until(
                        "the Incident that asks",
                        PATIENCE,
                        () -> new Incidents(lab())
                                .in(old()).stream()
                                        .anyMatch(incident ->
                                                incident.getSpec().title().endsWith("a human must decide")));
        var lost = lost().getFirst().n();
        var query = "SELECT count(*) FROM orders WHERE id = " + lost;
        var pending = status(old()).orElseThrow().discard();
        assertTrue(siaga("discard").contains(pending.id()));

        patchPolicy(old(), "{\"paused\": true}");
        awaitDecision(List.of(old()), "Paused");
        assertEquals("1", Superuser.ask(running().estate().members(old()).getFirst(), query));
        patchPolicy(old(), "{\"paused\": false}");
        awaitDecision(List.of(old()), "AwaitingApproval");
        siaga("discard", "--approve", pending.id());
        running().settle();

        assertEquals("0", Superuser.ask(running().estate().members(old()).getFirst(), query));
        running()
                .judges()
                .tell("discard-asked members=%d".formatted(pending.members().size()));
    }

    @Test
    @Order(3)
    @Fault("wal-not-kept")
    void a_guard_that_can_not_copy_the_wal_holds_the_rewind_until_a_human_approves() throws Exception {
        var blocked = running().estate().members(old()).stream()
                .map(member -> Divergence.dataFolder(running(), member).resolveSibling("siaga-kept-wal"))
                .toList();
        for (Path file : blocked) {
            Files.createFile(file);
        }
        partition("wal-not-kept-failover");
        lab().healAll();

        var approved = new HashSet<String>();
        running().until("the old city to stream", PATIENCE.multipliedBy(2), () -> {
            status(old())
                    .map(FailoverPolicyStatus::discard)
                    .map(PendingDiscard::id)
                    .filter(approved::add)
                    .ifPresent(id -> siaga("discard", "--approve", id));
            return running().settled().isPresent();
        });

        running().judges().tell("wal-not-kept approvals=" + approved.size());
        assertFalse(approved.isEmpty());
    }

    @AfterEach
    void keepAgain() {
        patchPolicy("{\"discard\": \"Keep\"}");
    }

    private City partition(String scenario) {
        faultBegins();
        lab().cutOff(old().name());
        return takenOver(scenario);
    }

    /** Answers the transaction that wrote each row. */
    private static Map<Long, Long> recover(Path folder, long timeline) throws IOException {
        var page = Files.readString(Path.of("docs/discard.md"));
        var begin = page.indexOf("mkdir -m 0700");
        var rows = asPostgres(folder, """
        BACKUP=$PWD/kept KEPT=$PWD/kept ARCHIVE=/nonexistent WORK=$PWD/work TIMELINE=%d
        trap 'pg_ctl -D "$WORK" stop -m immediate >/dev/null' EXIT
        { %s } >recipe.log
        psql -h "$WORK" -U postgres orders -Atc 'SELECT id, xmin FROM orders'
        """.formatted(timeline, page.substring(begin, page.indexOf("```", begin))));
        return rows.lines()
                .map(row -> row.split("\\|", -1))
                .collect(Collectors.toMap(row -> Long.valueOf(row[0]), row -> Long.valueOf(row[1])));
    }

    private static String asPostgres(Path folder, String script) {
        return Command.run(List.of(
                "sh",
                "-c",
                AS_POSTGRES,
                Tools.installed().postgres().toString(),
                "env",
                "-C",
                folder.toString(),
                "sh",
                "-ec",
                script));
    }

    private String siaga(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        var kubeconfig = lab().city(old().name()).kubeconfig().toString();
        int code = Plugin.run(
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                Stream.concat(Stream.of(arguments), Stream.of("-n", Estate.NAMESPACE, "--kubeconfig", kubeconfig))
                        .toArray(String[]::new));
        System.out.printf(
                "$ kubectl siaga %s%n%s%n%s",
                String.join(" ", arguments),
                out.toString()
                        .lines()
                        .limit(6)
                        .map(line -> Shortened.to(400, line))
                        .collect(Collectors.joining("\n")),
                err);
        assertEquals(0, code, err::toString);
        return out.toString();
    }
}
