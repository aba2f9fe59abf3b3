package dev.siaga.patroni;

import dev.siaga.adapter.patroni.ConfigPatch;
import dev.siaga.adapter.patroni.PatroniAnswer;
import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.estate.EstateState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes of a city's Patroni configuration, on whichever way its maker leaves open. Each answers what stood in the way. */
record ConfigWriter(PatroniClient patroni, PatroniMembers members, OperatorResource resources) {
    /** What was told since the last look began isn't told again: only the next look shows it. */
    Optional<String> make(EstateState estate, ConfigPatch patch) {
        if (estate.members().changes().madeSince(estate.observation(), patch)) {
            return Optional.empty();
        }
        Optional<String> obstacle = resources
                .owner(estate.local())
                .map(maker -> resources.change(estate.local(), maker, patch.document()))
                .orElseGet(() -> ask(estate, patch));
        if (obstacle.isEmpty()) {
            estate.members().changes().made(patch);
        }
        return obstacle;
    }

    /** Any member can change the configuration; the first that does is enough. */
    private Optional<String> ask(EstateState estate, ConfigPatch patch) {
        List<String> refusals = new ArrayList<>();
        for (PatroniMember member : members.reachable(estate)) {
            switch (patroni.patch(member, patch)) {
                case PatroniAnswer.Answered<PatroniConfig> ignored -> {
                    return Optional.empty();
                }
                case PatroniAnswer.Refused<PatroniConfig> r -> refusals.add("it answers " + r.status());
                case PatroniAnswer.Conflict<PatroniConfig> _ -> refusals.add("it answers 409");
                case PatroniAnswer.Unreachable<PatroniConfig> u -> refusals.add(u.reason());
                case PatroniAnswer.Unparseable<PatroniConfig> u -> refusals.add(u.reason());
            }
        }
        return Optional.of("no Patroni member took the change: " + refusals);
    }

    /** The member goes through its loop at once. */
    Optional<String> wake(EstateState estate, String member) {
        return members.member(estate.local(), member).filter(this::wake).isPresent()
                ? Optional.empty()
                : Optional.of("Patroni doesn't answer at " + member + ": nobody can say what this city has");
    }

    /** Whether it answered. */
    boolean wake(PatroniMember member) {
        return patroni.patch(member, ConfigPatch.nothing()) instanceof PatroniAnswer.Answered<PatroniConfig>;
    }
}
