package dev.siaga.adapter.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is put right in a configuration that people, or an earlier Siaga, have written. */
class UpkeepTest {
    private static final String MARKED = "{'a':{'type':'physical','cluster_type':'primary'}}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'slots':" + MARKED + "}",
                "{'permanent_slots':" + MARKED + "}",
                "{'slots':" + MARKED + ",'standby_cluster':{'host':'h','primary_slot_name':'b'}}",
                "{'slots':" + MARKED + ",'standby_cluster':{'host':'h','restore_command':null}}",
                "{'slots':{'a':{'type':'logical','database':'d','plugin':'pgoutput'}}}",
                "{'slots':{'a':{'database':'d','plugin':'pgoutput'}}}",
            })
    void whatIsAsItShouldBeIsLeftAlone(String configuration) {
        assertEquals("{}", change(configuration, "a"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{} | {'slots':{'a':{'cluster_type':'primary','type':'physical'}}}",
                "{'standby_cluster':{},'slots':{'a':{'cluster_type':'primary'},'b':{'database':'d','plugin':'p'}}} | {'slots':{'b':null}}",
                "{'slots':null} | {'slots':{'a':{'cluster_type':'primary','type':'physical'}}}",
                "{'slots':{'a':null}} | {'slots':{'a':{'cluster_type':'primary','type':'physical'}}}",
                "{'slots':{'a':{}}} | {'slots':{'a':{'cluster_type':'primary'}}}",
                "{'slots':{'a':{'type':'physical'}}} | {'slots':{'a':{'cluster_type':'primary'}}}",
                "{'slots':{'a':{'type':'physical','cluster_type':'standby'}}} | {'slots':{'a':{'cluster_type':'primary'}}}",
                "{'permanent_slots':{'a':{'type':'physical'}}} | {'permanent_slots':{'a':{'cluster_type':'primary'}}}",
                "{'permanent_slots':{},'slots':{'a':{}}} | {'slots':{'a':{'cluster_type':'primary'}}}",
                "{'permanent_replication_slots':{'b':{}},'slots':" + MARKED
                        + "} | {'permanent_replication_slots':{'a':{'cluster_type':'primary','type':'physical'}}}",
            })
    void aSlotForAnotherCityIsThereWhereThePrimaryIsAndOnlyThere(String configuration, String change) {
        assertEquals(change, change(configuration, "a"));
    }

    @Test
    void slotsOfOtherPeopleAreTheirs() {
        assertEquals("{}", change("{'slots':{'reports':{'type':'physical'}}}"));
    }

    @Test
    void aSlotThatIsNullIsUnsetSinceNoMemberStartsWithIt() {
        assertEquals(
                "{'standby_cluster':{'primary_slot_name':''}}",
                change("{'standby_cluster':{'host':'10.10.1.1','primary_slot_name':null}}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{} | {'postgresql':{'parameters':{'max_slot_wal_keep_size':'2048MB'}}}",
                "{'max_slot_wal_keep_size':null} | {'postgresql':{'parameters':{'max_slot_wal_keep_size':'2048MB'}}}",
                "{'max_slot_wal_keep_size':'50GB'} | {}",
                "{'max_slot_wal_keep_size':-1} | {}",
            })
    void slotsGetALimitUnlessSomebodyHasChosenOne(String parameters, String change) {
        String configuration = "{'slots':%s,'postgresql':{'parameters':%s}}".formatted(MARKED, parameters);

        assertEquals(change, change(configuration, Optional.of(2L << 30), "a"));
        assertEquals("{}", change(configuration, Optional.of(2L << 30)), "where Siaga makes no slot");
    }

    @Test
    void theHookOfTheEarlierSamplesIsRemovedAndAUsersOwnStays() {
        assertEquals(
                "{'postgresql':{'pre_promote':null}}",
                change("{'postgresql':{'pre_promote':'python3 /etc/patroni/guard-promotion.py --after 7'}}"));
        assertEquals("{}", change("{'postgresql':{'pre_promote':'/scripts/own'}}"));
    }

    private static String change(String configuration, String... slots) {
        return change(configuration, Optional.empty(), slots);
    }

    private static String change(String configuration, Optional<Long> limit, String... slots) {
        byte[] json = configuration.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return Upkeep.of(json, new TreeSet<>(Set.of(slots)), () -> limit)
                .map(patch -> patch.document().toString().replace('"', '\''))
                .orElse("{}");
    }
}
