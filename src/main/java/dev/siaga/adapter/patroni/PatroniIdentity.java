package dev.siaga.adapter.patroni;

/** Which Patroni answered: the member's name is missing before 3.3 and then empty. */
public record PatroniIdentity(String version, String scope, String name) {
    /** Whether it is the member of this cluster and name, as far as it says. In Kubernetes a member has the name of its Pod. */
    public boolean is(String cluster, String member) {
        return (scope.isEmpty() || scope.equals(cluster)) && (name.isEmpty() || name.equals(member));
    }
}
