package dev.siaga.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.cli.doctor.Finding.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the doctor says where commits wait for other cities, or could. */
class WaitingCommitsTest extends ExaminedCity {
    @Test
    void where_commits_wait_for_other_cities_no_two_have_members_of_one_name() {
        others = List.of(facts("bandung"));
        assertEquals(List.of(), named(), "where commits wait for nobody, names may be alike");

        commitsWait = true;
        Finding shared = named().getFirst();
        assertEquals(Verdict.FAULT, shared.verdict());
        assertTrue(shared.message().contains("bandung has members of the same names (db-0, db-1)"), shared::message);
        assertEquals("call them otherwise", shared.remedy());

        members = Known.seen(List.of(member("jakarta-0", "4.1.5", "a"), member("jakarta-1", "4.1.5", "b")));
        assertEquals(
                List.of(Verdict.GOOD), named().stream().map(Finding::verdict).toList());

        others = List.of();
        assertEquals(
                List.of(Verdict.UNKNOWN), named().stream().map(Finding::verdict).toList(), "nobody was asked");
    }

    private List<Finding> named() {
        return examine().stream()
                .filter(f -> f.check().equals("members' names"))
                .toList();
    }

    @Test
    void what_a_commit_would_cost_is_said_before_it_is_chosen() {
        String ways = "bandung 12ms, surabaya 40ms: with ";
        assertEquals(ways + "replication: Synchronous each commit here would wait 12ms for other cities", cost());

        commitsWait = true;

        assertEquals(ways + "the primary here each commit waits 12ms for other cities", cost());
    }

    @Test
    void patronis_own_synchronous_mode_is_a_fault_where_commits_wait_for_other_cities() {
        commitsWait = true;

        assertTrue(with(examine(), Verdict.FAULT).stream()
                .anyMatch(fault -> fault.check().equals("synchronous mode")
                        && fault.remedy().equals("set synchronous_mode: false")));
    }

    @Test
    void what_the_operator_says_of_them_is_told_too() {
        commitsWait = true;
        conditions.put("Synchronous", new Facts.Condition("False", "TooFewCities", "no other city receives"));

        assertTrue(with(examine(), Verdict.FAULT).stream()
                .anyMatch(fault -> fault.message().equals("no other city receives")));
    }

    @Test
    void an_address_that_does_not_answer_is_a_fault_only_where_commits_wait() {
        commits = commits("medan");

        assertEquals(List.of("network to other cities"), advised());

        commitsWait = true;

        assertTrue(with(examine(), Verdict.FAULT).stream()
                .anyMatch(fault -> fault.check().equals("network to other cities")));
    }

    private String cost() {
        return with(examine(), Verdict.GOOD).stream()
                .filter(finding -> finding.check().equals("cost of a commit"))
                .map(Finding::message)
                .findFirst()
                .orElseThrow();
    }
}
