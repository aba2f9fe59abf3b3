package dev.siaga.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.adapter.etcd.KeyRange;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.QuorumAnswer.Answered;
import dev.siaga.adapter.etcd.QuorumAnswer.Unavailable;
import dev.siaga.estate.EstateKey;
import dev.siaga.operator.OperatorClock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AllDocumentsTest {
    private static final EstateKey ORDERS = new EstateKey("shop", "orders");
    private static final EstateKey USERS = new EstateKey("shop", "users");

    private final ShortAnswers quorum = new ShortAnswers();
    private final AllDocuments documents = new AllDocuments(quorum, OperatorClock.SYSTEM);

    private List<EstateKey> estates = List.of(ORDERS, USERS);

    @BeforeEach
    void two_estates_are_known() {
        quorum.put(ORDERS.holderKey(), "jakarta");
        quorum.put(ORDERS.epochKey(), "1");
        quorum.put(USERS.holderKey(), "bandung");
        assertEquals(Set.of(ORDERS.prefix(), USERS.prefix()), changed());
    }

    private Object changed() {
        return assertInstanceOf(Answered.class, documents.read(estates)).value();
    }

    private List<String> told(EstateKey estate) {
        return documents.of(estate).stream().map(KeyValue::value).toList();
    }

    @Test
    void only_estates_with_other_documents_than_before_are_told() {
        assertEquals(Set.of(), changed());

        quorum.put(ORDERS.epochKey(), "2");
        quorum.put(ORDERS.beaconKey("jakarta"), "primary");

        assertEquals(Set.of(ORDERS.prefix()), changed());
        assertEquals(List.of("primary", "2", "jakarta"), told(ORDERS));
        assertEquals(List.of("bandung"), told(USERS));
    }

    @Test
    void a_holder_whose_session_has_ended_is_gone_also_when_another_key_came() {
        quorum.pairs.remove(USERS.holderKey());
        changed();
        assertEquals(List.of(), told(USERS));

        quorum.pairs.remove(ORDERS.holderKey());
        quorum.put(USERS.beaconKey("jakarta"), "standby");
        changed();
        assertEquals(List.of("1"), told(ORDERS));
        assertEquals(List.of("standby"), told(USERS));
    }

    @Test
    void an_estate_of_another_shard_is_read_once_and_then_left_out_until_it_is_taken_over() {
        var between = new EstateKey("shop", "payments");
        assertEquals(List.of(new KeyRange(ORDERS.prefix(), USERS.prefix())), quorum.lastRanges);

        quorum.put(between.epochKey(), "1");
        quorum.put(new EstateKey("travel", "tickets").epochKey(), "1");
        assertEquals(Set.of(between.prefix()), changed());
        changed();
        quorum.put(between.epochKey(), "2");
        quorum.put(USERS.epochKey(), "3");
        assertEquals(Set.of(USERS.prefix()), changed());
        assertEquals(List.of(), told(between));

        estates = List.of(ORDERS, between, USERS);
        changed();
        assertEquals(List.of("2"), told(between));
        assertEquals(1, quorum.lastRanges.size());
    }

    @Test
    void the_ranges_of_very_many_estates_still_fit_into_one_transaction() {
        List<EstateKey> all = IntStream.range(1000, 1400)
                .mapToObj(n -> new EstateKey("shop", "db" + n))
                .toList();
        all.forEach(estate -> quorum.put(estate.epochKey(), "1"));
        estates = IntStream.range(0, 200).mapToObj(n -> all.get(2 * n)).toList();

        changed();
        changed();

        assertEquals(PartsReader.AT_ONCE, quorum.lastRanges.size());
        estates.forEach(estate -> assertEquals(List.of("1"), told(estate)));
    }

    @Test
    void after_a_silence_everything_is_read_again() {
        quorum.put(USERS.epochKey(), "x".repeat(ShortAnswers.LONGEST + 1));
        assertInstanceOf(Unavailable.class, documents.read(estates));
        quorum.pairs.remove(USERS.epochKey());

        assertEquals(Set.of(ORDERS.prefix(), USERS.prefix()), changed());
    }

    @Test
    void the_documents_of_many_have_more_time_only_once_the_silence_is_known() {

        quorum.givenForLong = Duration.ZERO;
        quorum.silent = true;
        assertInstanceOf(Unavailable.class, documents.read(estates));
        assertEquals(Duration.ZERO, quorum.givenForLong);

        quorum.silent = false;
        assertInstanceOf(Answered.class, documents.read(estates));
        assertEquals(Duration.ofSeconds(9), quorum.givenForLong);
    }

    @Test
    void an_estate_of_which_nothing_is_left_is_told_too() {
        quorum.pairs.clear();

        assertEquals(Set.of(ORDERS.prefix(), USERS.prefix()), changed());
    }
}
