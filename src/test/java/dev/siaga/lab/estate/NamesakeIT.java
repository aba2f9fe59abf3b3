package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import dev.siaga.lab.Patience;
import dev.siaga.lab.maker.Maker;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** From a city whose operator is away, a second standby streams under the name of the third city's leader. */
@Tag("slow")
class NamesakeIT extends WaitingCommitsScenario {
    private static final String RECEIVE = """
            d=$(mktemp -d); PGPASSWORD=lab-replication pg_receivewal --synchronous --no-loop -D "$d" \
            -d 'host=%s user=replicator application_name=%s' </dev/null >/tmp/namesake.log 2>&1 &""";

    /** Of the two it is the one without a slot. */
    private static final String NAMESAKE = """
            FROM pg_stat_replication WHERE application_name = '%s'
            AND pid NOT IN (SELECT active_pid FROM pg_replication_slots WHERE active)""";

    private static final Duration TO_CONNECT = Duration.ofSeconds(20);

    @Test
    @Fault("synchronous-namesake")
    void a_failover_needs_that_city_from_then_on_until_its_operator_is_back() throws SQLException {
        running().commitsWait(true);
        City meant = others().getFirst();
        City away = others().getLast();
        DatabaseMember primary = running().estate().awaitPrimary();
        String name = running().estate().standbyLeader(meant).pod();
        String own = running().estate().standbyLeader(away).pod();

        lab().operator(away.name()).kill();
        try {
            lab().runInPod(away.name(), Estate.NAMESPACE, own, RECEIVE.formatted(Maker.streamIp(old()), name));
            Patience.until(
                    "the namesake's stream",
                    TO_CONNECT,
                    () -> Superuser.ask(primary, "SELECT count(*) " + NAMESAKE.formatted(name))
                            .equals("1"),
                    () -> ": " + lab().runInPod(away.name(), Estate.NAMESPACE, own, "cat /tmp/namesake.log"));
            awaitReason(old(), "MembersAlike");
            awaitReason(meant, "MembersAlike");
        } finally {
            Superuser.ask(primary, "SELECT count(pg_terminate_backend(pid)) " + NAMESAKE.formatted(name));
        }
        running().awaitWrites(City.ALL, PATIENCE);
        assertEquals(Set.of(own, name), mayBeAlone(away));

        lab().operator(away.name()).restore();
        City.ALL.forEach(city -> awaitReason(city, "InStep"));
        running()
                .until(
                        "the record to name only its leader",
                        PATIENCE,
                        () -> mayBeAlone(away).equals(Set.of(own)));
        tell("synchronous-namesake");
        assertNothingMoved();
        assertEquals(List.of(), lost());
    }

    private Set<String> mayBeAlone(City city) {
        return running()
                .policies()
                .record(old())
                .orElseThrow()
                .syncStandbys()
                .members()
                .get(new dev.siaga.rules.words.City(city.name()));
    }

    private void awaitReason(City city, String reason) {
        running()
                .until(
                        city + " to say " + reason,
                        PATIENCE,
                        () -> running()
                                .policies()
                                .condition(city, "Synchronous")
                                .filter(said -> said.getReason().equals(reason))
                                .isPresent());
    }
}
