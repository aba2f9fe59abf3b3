package dev.siaga.adapter.cloudnativepg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.estate.GivenEstate;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.sync.SyncStandbySelection;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterStateTest {
    private static final String READY = """
            metadata: {name: db-jakarta}
            spec:
              smartShutdownTimeout: 0
              replica: {primary: db-bandung, source: db-bandung}
              externalClusters:
                - {name: db-jakarta, connectionParameters: {host: 10.0.0.9}}
                - {name: db-bandung, connectionParameters: {host: 10.0.0.1}}
                - {name: nowhere, connectionParameters: {host: 127.0.0.1, port: "1"}}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {primary: db-bandung, source: db-bandung}             | true
            {primary: db-jakarta, source: db-bandung}             | false
            {self: here, primary: here, source: db-bandung}       | false
            {self: here, primary: db-jakarta, source: db-bandung} | true
            {enabled: true, source: db-bandung}                   | true
            {enabled: false, source: db-bandung}                  | false
            null                                                  | false
            """)
    void both_kinds_of_replica_cluster_are_known(String replica, boolean expected) {
        assertEquals(
                expected,
                state(READY.replace("{primary: db-bandung, source: db-bandung}", replica))
                        .replica());
    }

    @Test
    void to_follow_never_names_the_clusters_own_entry() {
        assertEquals(Optional.empty(), state(READY).at(new Estate.Upstream("10.0.0.9", 5432)));
    }

    @Test
    void a_promotion_pauses_reconciliation_until_the_next_change() throws IOException {
        JsonNode promoted = changed(yaml(READY), new ClusterChange.Promote());
        assertFalse(ClusterState.parse(promoted).replica());
        assertTrue(ClusterState.parse(promoted).promoting());
        assertFalse(ClusterState.parse(promoted).suspended(), "no human has suspended it");

        JsonNode disconnected = changed(promoted, new ClusterChange.Disconnect("nowhere", "17"));
        assertTrue(ClusterState.parse(disconnected).disconnected());
        assertEquals(Optional.of("17"), ClusterState.parse(disconnected).disconnectMarker());
        assertFalse(disconnected.at("/metadata/annotations").hasNonNull(ClusterState.RECONCILIATION));
    }

    @Test
    void synchronous_standbys_are_read_back_as_they_were_written() throws IOException {
        var names = Optional.of(SyncStandbySelection.names(1, List.of("db-bandung-1", "db-surabaya-2")));

        JsonNode waiting = changed(yaml(READY), new ClusterChange.SyncStandbys(names));

        assertEquals(names, ClusterState.parse(waiting).syncStandbys().names());
        assertEquals(
                state(READY).syncStandbys(),
                ClusterState.parse(changed(waiting, new ClusterChange.SyncStandbys(Optional.empty())))
                        .syncStandbys());
    }

    @Test
    void the_users_own_synchronous_replication_is_not_taken_for_siagas() {
        assertEquals(
                new Observation.SyncStandbyNames(Optional.empty(), false, true, Optional.empty()),
                state(READY + "  postgresql: {synchronous: {method: any, number: 1}}")
                        .syncStandbys());
    }

    @Test
    void a_prepared_cluster_lacks_nothing() {
        assertEquals(List.of(), unmet(READY));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            smartShutdownTimeout: 0 | instances: 2                                                | set spec.smartShutdownTimeout to 0
            source: db-bandung      | source: db-bandung, minApplyDelay: 1h                       | remove spec.replica.minApplyDelay
            {name: db-jakarta}      | {name: db-jakarta, annotations: {cnpg.io/hibernation: 'on'}} | is hibernated
            {name: db-jakarta}      | {name: other}                                               | add one named other
            {name: nowhere,         | {name: nowhere, plugin: {},                                 | with an unreachable address
            host: 10.0.0.1          | host: 10.0.0.2                                              | add one with host 10.0.0.1 and port 5432
            host: 10.0.0.1          | host: 10.0.0.1, application_name: x                         | remove that parameter
            """)
    void what_it_lacks_is_said_with_the_remedy(String good, String bad, String remedy) {
        List<String> unmet = unmet(READY.replace(good, bad));

        assertFalse(unmet.isEmpty());
        unmet.forEach(fault -> assertTrue(fault.contains(remedy), fault));
    }

    private static List<String> unmet(String cluster) {
        return ClusterRequirements.unmet(
                state(cluster),
                GivenEstate.of(GivenEstate.KEY, GivenEstate.JAKARTA).estate(),
                GivenEstate.JAKARTA);
    }

    private static JsonNode changed(JsonNode cluster, ClusterChange change) throws IOException {
        JsonNode merged = new ObjectMapper()
                .readerForUpdating(cluster.deepCopy())
                .readValue(change.patch(ClusterState.parse(cluster)));
        return withoutNulls(merged);
    }

    /** In a merge patch, null removes a field. */
    private static JsonNode withoutNulls(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.removeNulls().forEach(ClusterStateTest::withoutNulls);
        }
        return node;
    }

    private static ClusterState state(String text) {
        return ClusterState.parse(yaml(text));
    }

    private static JsonNode yaml(String text) {
        return Serialization.unmarshal(text, JsonNode.class);
    }
}
