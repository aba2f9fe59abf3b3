package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A database that is alive but can't go on: its clients take all of it, its disk is full, its data is spoilt. */
@Tag("slow")
class DatabaseFaultIT extends FaultScenario {
    private static final Duration RTO = Duration.ofSeconds(60);
    private static final String TOO_MANY_CONNECTIONS = "53300";
    private static final String NO_MEMBER_IS_CLOSE_ENOUGH = "{\"maximum_lag_on_failover\": -1000000000000}";

    @Test
    @Order(1)
    @Fault("connections-exhausted")
    void clients_that_take_every_connection_move_nothing_and_the_writers_go_on() throws Exception {
        var taken = new ArrayList<Connection>();
        try {
            takeEveryConnection(taken);
            awaitNothingMovesFor(Duration.ofSeconds(20));
            assertUnnoticed();
        } finally {
            for (Connection one : taken) {
                one.close();
            }
        }
        tell("connections-exhausted taken=" + taken.size());
    }

    @Test
    @Order(3)
    @Fault("disk-full")
    void a_primary_city_whose_disk_is_full_gives_primacy_up_in_time_and_rejoins_when_there_is_room() throws Exception {
        giveUpSoon();
        // The replica's disk fills too. If it were promoted with less than the other cities have, none could take over.
        configure(old(), NO_MEMBER_IS_CLOSE_ENOUGH);
        City primary;
        try (var disk = new FullDisk(this)) {
            disk.awaitCityGivesUp();
            primary = takenOver("disk-full");
        }
        // Until then the guard refuses every change that leaves the city a primary.
        awaitDecision(List.of(old()), "Following");
        configure(old(), "{\"maximum_lag_on_failover\": null}");
        assertEquals(primary, running().settle());
    }

    @Test
    @Order(4)
    @Fault("start-fails")
    void members_that_do_not_start_after_a_move_are_cloned_again_and_nothing_else_moves() throws Exception {
        var to = others().getFirst();
        for (City city : others()) {
            spoilReplica(city);
        }

        running().policies().askToMove(to, "start-fails");

        running().awaitWhole(to, RTO.plus(PATIENCE));
        others().forEach(city -> assertTrue(announces(city, "StartFailed"), city + " told why"));
        assertEquals(1, moves());
        assertEquals(List.of(), lost());
        tell("start-fails");
        running().policies().withdrawMove();
    }

    private void takeEveryConnection(List<Connection> taken) {
        var leader = running().estate().awaitPrimary();
        var refusal = assertThrows(SQLException.class, () -> {
            while (true) {
                taken.add(connect(leader));
            }
        });
        assertEquals(TOO_MANY_CONNECTIONS, refusal.getSQLState(), refusal.getMessage());
    }

    private static Connection connect(DatabaseMember leader) throws SQLException {
        var login = new Properties();
        login.setProperty("user", Estate.USER);
        login.setProperty("password", Estate.PASSWORD);
        return DriverManager.getConnection("jdbc:postgresql://" + leader.address() + "/orders?sslmode=disable", login);
    }

    /** PostgreSQL doesn't start without this folder, which is empty. */
    private void spoilReplica(City city) throws IOException {
        var replica = running().estate().replica(city);
        Files.delete(Divergence.dataFolder(running(), replica).resolve("pg_twophase"));
        lab().killPod(city.name(), Estate.NAMESPACE, replica.pod());
        running()
                .until(
                        replica.pod() + " to fail",
                        PATIENCE,
                        () -> replica.status().state().equals("start failed"));
    }
}
