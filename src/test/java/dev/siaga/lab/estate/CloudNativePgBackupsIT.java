package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.docs.Procedure;
import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Progress;
import dev.siaga.lab.maker.CloudNativePg;
import dev.siaga.lab.maker.Maker;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands of docs/backups-cloudnativepg.md, with the real Barman Cloud plugin and a real object store. */
@Tag("slow")
class CloudNativePgBackupsIT extends FaultScenario {
    private static final String PAGE = "backups-cloudnativepg.md";
    private static final String INVOICES = "SELECT count(*) FROM invoices";
    private static final String ORDERS =
            "SELECT count(*) || ' ' || md5(string_agg(id::text, ',' ORDER BY id)) FROM orders WHERE at < '%s'";

    private Procedure administrator;

    @Override
    Layout layout() {
        return Layout.TWO.withOperators(1).withDefaultPolicy();
    }

    @Override
    Maker maker() {
        return CloudNativePg.withArchive();
    }

    @Override
    Duration toHeal() {
        return PATIENCE.multipliedBy(2);
    }

    @BeforeAll
    void sitDown() throws Exception {
        administrator = new Procedure(lab().runFolder(), Progress.printing());
        administrator.follow(PAGE, "Your shell");
        administrator.type("WAIT=3m");
    }

    @AfterAll
    void leave() {
        if (administrator != null) {
            administrator.close();
        }
    }

    @Test
    @Fault("cloudnativepg-backups")
    void after_a_failover_the_backups_of_the_new_primary_and_of_the_old_one_are_restored() throws Exception {
        change("CREATE TABLE invoices AS SELECT generate_series(1, 1000) AS id");
        City primary = failOverWithForkInArchive();
        running().undoFaults();

        workIn(primary, primary);
        administrator.follow(PAGE, "Take a backup");
        change("INSERT INTO invoices SELECT generate_series(1001, 2000)");
        String orders = chooseTarget();
        change("DROP TABLE invoices");
        restore(orders);
        administrator.type("TABLE=invoices");
        administrator.follow(PAGE, "2. Copy the table");
        assertEquals("2000", ask(INVOICES));
        administrator.follow(PAGE, "3. Delete the new Cluster");

        running().awaitWhole(primary, toHeal());
        workIn(old(), primary);
        administrator.follow(PAGE, "After a clone or a rewind");
        takeBackupOfStandby();
        String later = chooseTarget();
        restore(later);
        administrator.follow(PAGE, "3. Delete the new Cluster");

        running().awaitSameRows(PATIENCE);
        assertEquals(1, moves(), "only the failover moves the primary");
        running()
                .judges()
                .tell("cloudnativepg-backups restored_cities=2 restored_invoices=%s restored_orders=%s"
                        .formatted(ask(INVOICES), ask(later).split(" ")[0]));
    }

    /** The old primary still reaches its archive, and leaves rows there that the new one never gets. */
    private City failOverWithForkInArchive() throws SQLException {
        DatabaseMember before = running().estate().awaitPrimary();
        faultBegins();
        lab().cutOff(old().name());
        Superuser.run(before, "orders", "INSERT INTO invoices VALUES (0)");
        String archived = "SELECT last_archived_wal >= '%s' FROM pg_stat_archiver"
                .formatted(Superuser.ask(before, "SELECT pg_walfile_name(pg_switch_wal())"));
        running().until("the fork in the archive", PATIENCE, () -> "t".equals(Superuser.ask(before, archived)));
        return takenOver("cloudnativepg-backups-failover");
    }

    /** It waits for the primary's next WAL segment, and the lab's writers are too slow to fill one. */
    private void takeBackupOfStandby() throws Exception {
        var backup = new FutureTask<>(() -> administrator.follow(PAGE, "Take a backup"));
        Thread.startVirtualThread(backup);
        while (!backup.isDone()) {
            RunningEstate.last(Duration.ofSeconds(8));
            ask("SELECT pg_switch_wal()");
        }
        backup.get();
    }

    /** Sets TARGET to now. Answers a query for the orders that were certainly committed before. */
    private String chooseTarget() throws Exception {
        String orders = ORDERS.formatted(Instant.now().minusSeconds(5));
        administrator.type("TARGET='%s'".formatted(ask("SELECT now()::text")));
        change("SELECT pg_current_xact_id()"); // recovery finds its target only by a later commit
        return orders;
    }

    private void restore(String orders) throws Exception {
        administrator.follow(PAGE, "1. Restore into a new Cluster");
        assertEquals("2000", askRestored(INVOICES));
        assertEquals(ask(orders), askRestored(orders));
    }

    private String askRestored(String sql) throws Exception {
        return administrator.type("k exec orders-restored-1 -c postgres -- psql -XAt orders -c \"%s\"".formatted(sql));
    }

    private void workIn(City city, City primary) throws Exception {
        administrator.type("CITY=%s PRIMARY_CITY=%s".formatted(city, primary));
    }

    private String ask(String sql) throws SQLException {
        return Superuser.ask(running().estate().awaitPrimary(), sql);
    }

    private void change(String sql) throws SQLException {
        Superuser.run(running().estate().awaitPrimary(), "orders", sql);
    }
}
