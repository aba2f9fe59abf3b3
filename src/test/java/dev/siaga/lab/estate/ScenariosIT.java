package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.Progress;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** The design's scenarios, as {@code make demo-scenarios} plays them. */
@Tag("slow")
@TestMethodOrder(OrderAnnotation.class)
@Tag("lab")
@ExtendWith(LentEstate.Lender.class)
class ScenariosIT {
    private static Theatre theatre;

    @BeforeAll
    static void up(LentEstate estates) throws Exception {
        var progress = Progress.printing();
        theatre = Theatre.open(estates.lendServed("ScenariosIT", progress), progress);
    }

    @AfterAll
    static void down() {
        if (theatre != null) {
            theatre.close();
        }
    }

    @Test
    @Order(1)
    @Fault("branch-service-dies")
    void users_of_a_branch_whose_main_service_dies_go_to_its_backup_and_then_to_another_city() throws Exception {
        play(new Scenarios.BranchServiceDies());
    }

    @Test
    @Order(2)
    @Fault("primary-services-die-read-only")
    void while_all_services_of_the_primary_city_are_dead_nobody_writes_and_everybody_reads() throws Exception {
        play(new Scenarios.PrimaryServicesDieAndWritesStop());
    }

    @Test
    @Order(3)
    @Fault("primary-services-die-move")
    void the_primary_moves_away_from_dead_services_where_the_policy_says_so() throws Exception {
        play(new Scenarios.PrimaryServicesDieAndThePrimaryMoves());
    }

    @Test
    @Order(4)
    @Fault("branch-database-dies")
    void users_of_a_branch_whose_database_dies_are_served_by_the_primary_city() throws Exception {
        play(new Scenarios.BranchDatabaseDies());
    }

    @Test
    @Order(5)
    @Fault("primary-database-dies")
    void another_primary_is_elected_when_the_primary_s_database_dies() throws Exception {
        var policies = theatre.running().policies();
        var before = policies.specs();
        // Failovers of the classes before make the usual time up to eight times as long: more than the RTO.
        // With much less than this, writes are back before clients are seen to be refused.
        policies.change("{\"spec\": {\"databaseDownAfter\": \"10s\"}}");
        try {
            play(new Scenarios.PrimaryDatabaseDies());
        } finally {
            policies.restore(before);
        }
    }

    @Test
    @Order(6)
    @Fault("two-of-three-cities-die")
    void one_city_of_three_reads_and_never_writes_until_another_returns() throws Exception {
        play(new Scenarios.TwoCitiesDie());
    }

    @Test
    @Order(7)
    @Fault("services-die-at-the-peak")
    void a_city_that_is_too_small_makes_room_before_the_users_of_another_one_come() throws Exception {
        play(new ServicesDieAtThePeak());
    }

    private static void play(Scenario scenario) throws Exception {
        assertTrue(theatre.perform(scenario).met(), scenario.promise());
    }
}
