package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What docs/replication.md says of logical replication slots when the primary moves to another city. */
@Tag("slow")
class LogicalSlotsIT extends FaultScenario {
    private static final String PERMANENT = "{\"slots\": {\"permanent\": %s}}";
    private static final String UNREAD =
            "SELECT count(*) FROM pg_logical_slot_peek_binary_changes('permanent', NULL, NULL, 'proto_version', '1', 'publication_names', 'captured') WHERE get_byte(data, 0) = ascii('I')";

    @Test
    @Fault("logical-slots")
    void a_logical_slot_is_missing_after_a_move_and_a_permanent_one_has_skipped_its_unread_changes() throws Exception {
        var before = running().estate().awaitPrimary();
        Superuser.run(
                before, "orders", "CREATE TABLE captured (id int); CREATE PUBLICATION captured FOR TABLE captured");
        Superuser.run(before, "orders", "SELECT pg_create_logical_replication_slot('plain', 'pgoutput')");
        for (City city : City.ALL) {
            configure(
                    city,
                    PERMANENT.formatted("{\"type\": \"logical\", \"database\": \"orders\", \"plugin\": \"pgoutput\"}"));
        }
        awaitSlot(before);
        Superuser.run(before, "orders", "INSERT INTO captured VALUES (1), (2), (3)");
        assertEquals("3", Superuser.ask(before, UNREAD));

        var to = others().getFirst();
        running().policies().askToMove(to, "planned");
        running()
                .until(
                        "the primary to move",
                        PATIENCE,
                        () -> running().estate().role(to).equals("primary"));
        var after = running().estate().awaitPrimary();
        awaitSlot(after);

        var unread = Superuser.ask(after, UNREAD);
        var rows = Superuser.ask(after, "SELECT count(*) FROM captured");
        running()
                .judges()
                .tell("logical-slots plain_slots=%s rows=%s delivered=%s"
                        .formatted(slots(after, "plain"), rows, unread));
        assertEquals(List.of("0", "3", "0"), List.of(slots(after, "plain"), rows, unread));

        for (City city : City.ALL) {
            configure(city, PERMANENT.formatted("null"));
        }
        Superuser.run(after, "orders", "DROP PUBLICATION captured; DROP TABLE captured");
        running().policies().withdrawMove();
    }

    private void awaitSlot(DatabaseMember primary) {
        running()
                .until(
                        "Patroni to make its slot",
                        PATIENCE,
                        () -> slots(primary, "permanent").equals("1"));
    }

    private static String slots(DatabaseMember member, String name) throws SQLException {
        return Superuser.ask(
                member,
                "SELECT count(*) FROM pg_replication_slots WHERE confirmed_flush_lsn IS NOT NULL AND slot_name = '%s'"
                        .formatted(name));
    }
}
