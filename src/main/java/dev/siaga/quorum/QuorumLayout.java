package dev.siaga.quorum;

import dev.siaga.adapter.etcd.MemberList;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.operator.Conditions;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the quorum's members run: the condition QuorumSpread. etcd doesn't know that, so a member counts for the city or
 * the witness that its name begins with. Other members count as one place for each host.
 *
 * @param voters empty while no member has answered
 * @param answering the IDs of those that have answered lately
 */
public record QuorumLayout(List<MemberList.Voter> voters, Set<String> answering) {
    static final QuorumLayout UNKNOWN = new QuorumLayout(List.of(), Set.of());
    private static final String TYPE = "QuorumSpread";

    static QuorumLayout of(Collection<QuorumAnswer<MemberList>> answers) {
        List<MemberList> lists = answers.stream()
                .flatMap(answer -> answer instanceof QuorumAnswer.Answered<MemberList>(MemberList list, Revision _)
                        ? Stream.of(list)
                        : Stream.empty())
                .toList();
        return lists.isEmpty()
                ? UNKNOWN
                : new QuorumLayout(
                        lists.getFirst().voters(),
                        lists.stream().map(MemberList::answeredBy).collect(Collectors.toSet()));
    }

    /** One missed poll may be an election, so a member that answered the poll before still counts. */
    QuorumLayout after(QuorumLayout before) {
        return before.voters.isEmpty() && answering.size() < voters.size()
                ? UNKNOWN
                : new QuorumLayout(
                        voters,
                        Stream.concat(answering.stream(), before.answering.stream())
                                .collect(Collectors.toSet()));
    }

    /** Empty if the estate has no witness, or if no member answers. */
    Optional<Boolean> witnessAnswers(Estate estate) {
        return estate.witness()
                .filter(_ -> !voters.isEmpty())
                .map(witness -> at(estate, witness).anyMatch(voter -> answering.contains(voter.id())));
    }

    public Condition condition(Conditions conditions, Estate estate) {
        if (voters.isEmpty()) {
            return conditions.unknown(TYPE, "MembersSilent", "no member of the quorum has listed its members yet");
        }
        Map<String, Long> byPlace = voters.stream()
                .collect(Collectors.groupingBy(voter -> place(estate, voter), TreeMap::new, Collectors.counting()));
        Optional<String> crucial = byPlace.keySet().stream()
                .filter(place -> voters.size() - byPlace.get(place) <= voters.size() / 2)
                .findFirst();
        if (crucial.isPresent()) {
            return conditions.of(
                    TYPE,
                    false,
                    "MajorityInOneCity",
                    "%s has %d of the quorum's %d members. If it is lost, no other city can take over: run one member in each of three places"
                            .formatted(crucial.get(), byPlace.get(crucial.get()), voters.size()));
        }
        if (witnessAnswers(estate).orElse(true)) {
            return conditions.of(
                    TYPE,
                    true,
                    "Spread",
                    "by their names and hosts, the quorum's members are in " + String.join(", ", byPlace.keySet()));
        }
        City witness = estate.witness().orElseThrow();
        return at(estate, witness).findAny().isEmpty()
                ? conditions.of(
                        TYPE,
                        false,
                        "WitnessMissing",
                        "no member of the quorum is named %s: set spec.witness to the name of the witness's etcd member"
                                .formatted(witness))
                : conditions.of(
                        TYPE,
                        false,
                        "WitnessDown",
                        "the witness %s doesn't answer this city. If one city is lost too, writes stop: start it, and check that SIAGA_QUORUM_ENDPOINTS has its address"
                                .formatted(witness));
    }

    private Stream<MemberList.Voter> at(Estate estate, City place) {
        return voters.stream().filter(voter -> place(estate, voter).equals(place.name()));
    }

    private static String place(Estate estate, MemberList.Voter voter) {
        return Stream.concat(estate.cities().stream(), estate.witness().stream())
                .map(City::name)
                .filter(name -> (voter.name() + "-").startsWith(name + "-"))
                .max(Comparator.comparingInt(String::length))
                .orElse(voter.host());
    }
}
