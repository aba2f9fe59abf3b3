package dev.siaga.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.GivenEstate;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverConditions;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumWritesTest {
    @ParameterizedTest
    @CsvSource({
        "jakarta, 7, true, 2",
        "bandung, 7, true, 1",
        "jakarta, 8, true, 1",
        "jakarta, 7, false, 2",
        "bandung, 7, false, 1"
    })
    void an_adoption_remembers_earlier_epochs_only_if_the_same_city_goes_on_with_the_same_database(
            String last, String system, boolean retired, int remembered) {
        var city = new City(last);
        var win = new TimelineHistory.Win(4, Optional.of(city), 1, Lsn.ZERO, false, Optional.empty());
        var letGo = new EpochRecord(
                4,
                city,
                system,
                1,
                Lsn.ZERO,
                Lsn.ZERO,
                Duration.ofSeconds(10),
                Duration.ofSeconds(6),
                Optional.empty(),
                Instant.EPOCH,
                retired,
                TimelineHistory.UNKNOWN.won(win),
                Duration.ZERO,
                0,
                SyncStandbySet.NONE,
                FailoverConditions.NONE);
        var jakarta = GivenEstate.heard(Map.of("epoch", QuorumDocuments.epoch(letGo)));

        assertEquals(
                remembered,
                QuorumWrites.first(jakarta, jakarta.observation(), 5, "7", true)
                        .timelines()
                        .wins()
                        .size());
    }
}
