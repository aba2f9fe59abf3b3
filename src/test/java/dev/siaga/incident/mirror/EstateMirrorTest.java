package dev.siaga.incident.mirror;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.estate.GivenEstate;
import dev.siaga.quorum.IncidentStore.Reading;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which of many estates may be left out when the quorum is asked for incidents. */
class EstateMirrorTest {
    private static final Duration LATELY = Duration.ofMinutes(5);

    private final LocalIncidents locals = new LocalIncidents();
    private final EstateMirror mirror = new EstateMirror(
            GivenEstate.of(GivenEstate.KEY, GivenEstate.JAKARTA), null, null, Duration.ofSeconds(30), locals);

    private void hearsOfNone() {
        mirror.turn(new QuorumAnswer.Answered<>(Reading.EMPTY, GivenEstate.revision(1)));
    }

    @Test
    void only_one_of_which_the_quorum_has_just_said_that_it_has_none() {
        assertFalse(mirror.seenEmptyWithin(LATELY));

        hearsOfNone();
        assertTrue(mirror.seenEmptyWithin(LATELY));
        assertFalse(mirror.seenEmptyWithin(Duration.ZERO));

        mirror.turn(new QuorumAnswer.Unavailable<>("no answer", false));
        assertFalse(mirror.seenEmptyWithin(LATELY));
    }

    @Test
    void not_one_with_a_new_incident_in_this_city() {
        hearsOfNone();
        var incident = new Incident();
        incident.getMetadata().setName("api-1");
        incident.getMetadata().setUid("1");

        locals.look(List.of(incident));

        assertFalse(mirror.seenEmptyWithin(LATELY));
    }
}
