package dev.siaga.adapter.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.Lsn;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader is a little into its segment 1000. */
class RetentionTest {
    private static final String OWN = "'orders_db_0':" + (1000 * Retention.SEGMENT + 5000);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ""                                               | 992
            'wal_keep_size':null                             | 992
            'wal_keep_size':'1GB'                            | 936
            'wal_keep_size':'1 GB'                           | 936
            'wal_keep_size':'1.5GB'                          | 904
            'wal_keep_size':'32768kB'                        | 998
            'wal_keep_size':160                              | 990
            'wal_keep_size':'160'                            | 990
            'wal_keep_size':0                                | 992
            'wal_keep_size':'999999999999TB'                 | 0
            'wal_keep_segments':100                          | 900
            'wal_keep_segments':100,'wal_keep_size':'128MB'  | 900
            """)
    void without_a_slot_it_keeps_what_its_settings_say(String parameters, long segment) {
        assertEquals(Optional.of(segment(segment)), from(parameters, OWN));
    }

    @Test
    void the_oldest_slot_holds_it_for_everybody_unless_that_has_lost_it() {
        String slots = "%s,'siaga_bandung':%d,'orders_db_1':%d,'siaga_surabaya':null"
                .formatted(OWN, 500 * Retention.SEGMENT + 1, 999 * Retention.SEGMENT);

        assertEquals(Optional.of(segment(500)), from("", slots));
    }

    @Test
    void a_slot_whose_position_cannot_be_read_may_hold_everything() {
        assertEquals(Optional.of(Lsn.ZERO), from("", OWN + ",'siaga_bandung':'0/3000000'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'plenty'", "'10gb'", "'0x400'", "'0777'", "-1", "{}"})
    void a_size_that_is_not_understood_proves_nothing(String size) {
        assertEquals(Optional.empty(), from("'wal_keep_size':" + size, OWN));
    }

    @Test
    void nor_does_a_list_of_slots_that_may_lack_those_of_members() {
        assertEquals(Optional.empty(), from("", "'siaga_bandung':5000"));
        assertEquals(
                Optional.empty(),
                Retention.of(bytes("{}"), Optional.empty(), "orders-db-0").flatMap(Retention::from));
    }

    @Test
    void what_is_no_json_tells_nothing() {
        assertEquals(Optional.empty(), Retention.of(bytes("{"), Optional.of("{}"), "orders-db-0"));
        assertEquals(Optional.empty(), Retention.of(bytes("{}"), Optional.of("{"), "orders-db-0"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'standby_cluster':{'recovery_min_apply_delay':'8h'}}                | true
            {'postgresql':{'recovery_conf':{'recovery_min_apply_delay':60000}}}  | true
            {'postgresql':{'parameters':{'recovery_min_apply_delay':0}}}         | false
            {'standby_cluster':{'recovery_min_apply_delay':null}}                | false
            {'ttl':30}                                                           | false
            """)
    void a_delay_is_found_wherever_it_is_set(String config, boolean delayed) {
        assertEquals(
                Optional.of(delayed),
                Retention.of(bytes(config), Optional.empty(), "orders-db-0").map(Retention::delayed));
    }

    private static Optional<Lsn> from(String parameters, String slots) {
        return Retention.of(
                        bytes("{'postgresql':{'parameters':{%s}}}".formatted(parameters)),
                        Optional.of("{%s}".formatted(slots.replace('\'', '"'))),
                        "orders-db-0")
                .orElseThrow()
                .from();
    }

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static Lsn segment(long number) {
        return new Lsn(number * Retention.SEGMENT);
    }
}
