package dev.siaga.primacy;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.beacon;
import static dev.siaga.estate.GivenEstate.epoch;
import static dev.siaga.estate.GivenEstate.holder;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.GivenEstates;
import dev.siaga.estate.Rush;
import dev.siaga.operator.Lead;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.Member;
import dev.siaga.rules.failover.Permit;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Jakarta runs the primary of an estate at rest, or of one that waits to be taken up. */
class NewsAmongManyTest {
    private static final Map<String, String> HELD = Map.of("holder", holder(JAKARTA, 1), "epoch", epoch(JAKARTA, 1));

    private final TurnedClock clock = new TurnedClock();
    private final EstateRuntime estate = GivenEstate.at(clock);
    private final List<EstateRuntime> toldAtOnce = new ArrayList<>();

    private EstateNews among(int estates) {
        GivenEstate.hears(estate, HELD);
        estate.permitSeen(new Permit.Primary(1, clock.now().plusSeconds(6)));
        return news(estates);
    }

    private EstateNews inLine() {
        GivenEstate.hears(estate, Map.of());
        estate.permitSeen(new Permit.Absent());
        estate.looks().leavesLine(true);
        return news(31);
    }

    private EstateNews news(int estates) {
        Map<EstateKey, EstateRuntime> all = new HashMap<>(Map.of(estate.key(), estate));
        while (all.size() < estates) {
            var key = new EstateKey("shop-" + all.size(), "orders");
            all.put(key, GivenEstate.of(key, JAKARTA, clock));
        }
        sees(Member.Role.PRIMARY);
        var news = new EstateNews(
                new GivenEstates(all, clock),
                new Lead(),
                new PrimacyMetrics(new SimpleMeterRegistry()),
                new Rush(clock));
        var events = news.events(toldAtOnce::add);
        events.setEventHandler(_ -> {});
        events.start();
        news.look();
        assertFalse(news.isNew(estate));
        return news;
    }

    private void sees(Member.Role role) {
        estate.observed(GivenEstate.look(clock.now(), false, GivenEstate.runs(role)));
    }

    private void bandungIsHeard() {
        Map<String, String> documents = new HashMap<>(HELD);
        documents.put("cities/bandung", beacon(BANDUNG, "STANDBY", 100));
        GivenEstate.hears(estate, documents);
    }

    @Test
    void among_few_another_city_is_news_at_once() {
        EstateNews news = among(30);

        bandungIsHeard();

        assertTrue(news.isNew(estate));
    }

    @Test
    void among_many_two_seconds_later() {
        EstateNews news = among(31);

        bandungIsHeard();

        assertFalse(news.isNew(estate));
        clock.passes(Duration.ofSeconds(2));
        assertTrue(news.isNew(estate));
    }

    @Test
    void a_primary_that_runs_no_more_never_waits() {
        EstateNews news = among(31);

        sees(Member.Role.REPLICA);

        assertTrue(news.isNew(estate));
    }

    @Test
    void nor_does_a_holder_that_is_gone() {
        EstateNews news = among(31);

        GivenEstate.hears(estate, Map.of("epoch", epoch(JAKARTA, 1)));

        assertTrue(news.isNew(estate));
    }

    @Test
    void one_that_waits_to_be_taken_up_has_its_news_two_seconds_later() {
        EstateNews news = inLine();

        sees(Member.Role.REPLICA);

        assertFalse(news.isNew(estate));
        clock.passes(Duration.ofSeconds(2));
        assertTrue(news.isNew(estate));
    }

    @Test
    void that_another_city_has_taken_it_up_is_news_at_once() {
        EstateNews news = inLine();

        GivenEstate.hears(estate, Map.of("holder", holder(BANDUNG, 1), "epoch", epoch(BANDUNG, 1)));

        assertTrue(news.isNew(estate));
    }

    @Test
    void news_is_told_before_any_turn_and_only_once() {
        EstateNews news = among(31);
        toldAtOnce.clear();
        sees(Member.Role.REPLICA);

        for (int look = 0; look < 4; look++) {
            news.look();
        }

        assertEquals(List.of(estate), toldAtOnce);
    }
}
