package dev.siaga.estate;

import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where the own city's database of one estate is, from its CityCluster. {@code slot}: the one that the others keep for it,
 * {@code slotsOfOthers} those that it keeps for them. {@code dataClaims}: the volume claim templates that hold the database. {@code barred}: a
 * human keeps it from primacy, and says why. {@code maker}: whose Patroni it is, if the manifest says so.
 */
public record LocalCity(
        String namespace,
        String scopeLabel,
        String scope,
        String scheme,
        int port,
        Optional<String> credentialsSecret,
        Optional<String> caSecret,
        Optional<String> slot,
        Set<String> slotsOfOthers,
        List<String> dataClaims,
        Placing placing,
        Optional<String> barred,
        Optional<Maker> maker) {

    /** The label by which Patroni's objects are found. */
    public record Scope(String label, String name) {
        /** Empty for a text that isn't a label with its value. */
        public static Optional<Scope> of(String text) {
            int at = text.indexOf('=');
            return at < 1 || at == text.length() - 1
                    ? Optional.empty()
                    : Optional.of(new Scope(text.substring(0, at), text.substring(at + 1)));
        }

        @Override
        public String toString() {
            return label + "=" + name;
        }
    }

    /** Of a Cluster of CloudNativePG. Its agents need no Secret, and it has no slots for other cities. */
    public static LocalCity ofCloudNativePg(
            String namespace, String cluster, Placing placing, Optional<String> barred) {
        return new LocalCity(
                namespace,
                ClusterState.LABEL,
                cluster,
                "http",
                AgentStatus.PORT,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                List.of(),
                placing,
                barred,
                Optional.empty());
    }

    /** By the scope, which the guard fixes: so no edit of a CityCluster can take an estate out of its fence. */
    public boolean cloudNativePg() {
        return scopeLabel.equals(ClusterState.LABEL);
    }

    public Scope members() {
        return new Scope(scopeLabel, scope);
    }

    LocalCity withMembers(Scope others) {
        return others.equals(members())
                ? this
                : new LocalCity(
                        namespace,
                        others.label(),
                        others.name(),
                        scheme,
                        port,
                        credentialsSecret,
                        caSecret,
                        slot,
                        slotsOfOthers,
                        dataClaims,
                        placing,
                        barred,
                        maker);
    }

    /** Why a human keeps this city from primacy, with the remedy. */
    Optional<String> bar(City self) {
        return barred.map(
                why -> "it was fenced by hand (%s): lift that with kubectl siaga fence %s --lift".formatted(why, self));
    }

    /** How its members are kept apart, from the policy. */
    public record Placing(String topologyKey, int minAvailable, boolean repair) {}
}
