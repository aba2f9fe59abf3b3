package dev.siaga.adapter.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.Observation;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The fields are those of Percona's PerconaPGCluster and Crunchy's PostgresCluster. */
class ResourcePatchTest {
    @Test
    void a_promotion_leaves_standby_there_but_off() {
        assertPatch("""
                {"spec":{"standby":{"enabled":false},"patroni":{"dynamicConfiguration":{"standby_cluster":null}}}}""", ConfigPatch.promote());
    }

    @Test
    void a_city_that_follows_says_whom_and_by_which_slot() {
        assertPatch("""
                {"spec":{"standby":{"enabled":true,"host":"10.2.0.1","port":5432},\
                "patroni":{"dynamicConfiguration":{"standby_cluster":{"primary_slot_name":"siaga_jakarta"}}}}}""", ConfigPatch.follow("10.2.0.1", 5432, Optional.of("siaga_jakarta")));
    }

    @Test
    void without_a_slot_an_earlier_one_is_taken_out() {
        assertPatch("""
                {"spec":{"standby":{"enabled":true,"host":"10.2.0.1","port":5432},\
                "patroni":{"dynamicConfiguration":{"standby_cluster":{"primary_slot_name":null}}}}}""", ConfigPatch.follow("10.2.0.1", 5432, Optional.empty()));
    }

    @Test
    void all_else_keeps_the_names_that_Patroni_has_for_it() {
        assertPatch("""
                {"spec":{"standby":{"enabled":false},"patroni":{"dynamicConfiguration":{"standby_cluster":null,\
                "postgresql":{"parameters":{"default_transaction_read_only":null}},"siaga":null}}}}""", ConfigPatch.promote().and(ConfigPatch.openWrites(Observation.Writes.CLOSED)));
    }

    @Test
    void patronis_own_text_is_changed_as_patroni_changes_it() {
        String standby = "{\"ttl\":30,\"standby_cluster\":{\"host\":\"10.2.0.1\"},\"postgresql\":{\"use_slots\":true}}";

        String primary = ConfigText.changed(
                standby, ConfigPatch.promote().and(ConfigPatch.closeWrites(7)).document());

        assertEquals("""
                {"ttl":30,"postgresql":{"use_slots":true,"parameters":{"default_transaction_read_only":"on"}},\
                "siaga":{"writes_closed_in_epoch":7}}""", primary);
    }

    private static void assertPatch(String expected, ConfigPatch change) {
        assertEquals(expected, ResourcePatch.of(change.document()).toString());
    }
}
