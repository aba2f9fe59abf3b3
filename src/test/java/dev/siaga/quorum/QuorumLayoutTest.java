package dev.siaga.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.etcd.MemberList;
import dev.siaga.operator.Conditions;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Estate;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumLayoutTest {
    private static final Estate THREE = Given.in(Given.JAKARTA).snapshot().estate();
    private static final Estate TWO =
            Given.in(Given.JAKARTA).withWitness().snapshot().estate();

    @ParameterizedTest
    @CsvSource({
        "jakarta bandung surabaya, jakarta bandung surabaya, True Spread",
        "jakarta-1 bandung-1 surabaya-1, jakarta-1 surabaya-1, True Spread",
        "jakarta bandung surabaya, jakarta bandung, False WitnessDown",
        "jakarta bandung medan, jakarta bandung medan, False WitnessMissing",
        "jakarta jakarta-2 bandung, jakarta jakarta-2 bandung, False MajorityInOneCity",
        "jakarta jakarta-2 bandung surabaya, jakarta bandung surabaya, False MajorityInOneCity",
        "jakarta bandung, jakarta bandung, False MajorityInOneCity"
    })
    void members_count_for_the_place_that_their_names_begin_with(String members, String answering, String expected) {
        assertEquals(expected, judged(layout(members, answering), TWO));
    }

    @Test
    void members_with_other_names_count_by_their_hosts() {
        var sameHost = List.of(
                new MemberList.Voter("1", "a", "10.0.0.1"),
                new MemberList.Voter("2", "b", "10.0.0.1"),
                new MemberList.Voter("3", "c", "10.0.0.2"));

        assertEquals("False MajorityInOneCity", judged(new QuorumLayout(sameHost, Set.of()), THREE));
        assertEquals("True Spread", judged(layout("a b c", "a"), THREE));
    }

    @Test
    void the_witness_is_down_only_after_two_missed_polls() {
        QuorumLayout all = layout("jakarta bandung surabaya", "jakarta bandung surabaya");
        QuorumLayout missed = layout("jakarta bandung surabaya", "jakarta bandung");

        assertEquals(Optional.of(true), missed.after(all).witnessAnswers(TWO));
        assertEquals(Optional.of(false), missed.after(missed).witnessAnswers(TWO));
        assertEquals(Optional.empty(), missed.after(QuorumLayout.UNKNOWN).witnessAnswers(TWO));
        assertEquals(Optional.empty(), missed.after(missed).witnessAnswers(THREE));
    }

    @Test
    void nothing_is_claimed_while_no_member_answers() {
        assertEquals("Unknown MembersSilent", judged(QuorumLayout.of(List.of()), TWO));
    }

    private static QuorumLayout layout(String members, String answering) {
        return new QuorumLayout(
                Stream.of(members.split(" "))
                        .map(name -> new MemberList.Voter(name, name, name + ".example.org"))
                        .toList(),
                Set.of(answering.split(" ")));
    }

    private static String judged(QuorumLayout layout, Estate estate) {
        Condition condition = layout.condition(new Conditions(null, 1L), estate);
        return condition.getStatus() + " " + condition.getReason();
    }
}
