package dev.siaga.adapter.patroni;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The operator that made a Patroni cluster. What differs between them stands here once; all that a manifest says wins over it. */
public enum Maker {
    /** Nobody's that is known here: made by hand, by a chart, or by an operator of another name. */
    NONE("None", new OwnersKind("", "", ""), "", Moves.BY_PATRONI, "cluster-name", Map.of(), Set.of()),
    /** The label {@code application} tells its database Pods from its poolers and backups, which carry the cluster's name too. */
    ZALANDO(
            "Zalando",
            new OwnersKind("acid.zalan.do", "v1", "postgresql"),
            "spec.patroni of the postgresql",
            Moves.BY_PATRONI,
            "cluster-name",
            Map.of("application", "spilo"),
            Set.of(
                    "ttl",
                    "loop_wait",
                    "retry_timeout",
                    "failsafe_mode",
                    "maximum_lag_on_failover",
                    "synchronous_mode",
                    "synchronous_mode_strict",
                    "synchronous_node_count",
                    "slots")),
    PERCONA(
            "Percona",
            new OwnersKind("pgv2.percona.com", "v2", "PerconaPGCluster"),
            "spec.patroni.dynamicConfiguration of the PerconaPGCluster",
            Moves.BY_RESOURCE,
            "postgres-operator.crunchydata.com/patroni",
            Map.of(),
            Set.of()),
    CRUNCHY(
            "Crunchy",
            new OwnersKind("postgres-operator.crunchydata.com", "v1beta1", "PostgresCluster"),
            "spec.patroni.dynamicConfiguration of the PostgresCluster",
            Moves.BY_RESOURCE,
            "postgres-operator.crunchydata.com/patroni",
            Map.of(),
            Set.of()),
    STACKGRES(
            "StackGres",
            new OwnersKind("stackgres.io", "v1", "SGCluster"),
            "spec of the SGCluster",
            Moves.UNDONE,
            "stackgres.io/cluster-scope",
            Map.of(),
            Set.of());

    /** How a change of {@code standby_cluster} lasts. */
    public enum Moves {
        /** Patroni's own configuration may be changed: the maker leaves it alone. */
        BY_PATRONI,
        /** The maker writes Patroni's configuration from its resource again and again, so that the resource is changed first. */
        BY_RESOURCE,
        /** The maker undoes it, and Siaga doesn't know yet how to ask for it. */
        UNDONE
    }

    private static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    private final String word;
    private final OwnersKind kind;
    private final String section;
    private final Moves moves;
    private final String scopeLabel;
    private final Map<String, String> marks;
    private final Set<String> enforced;

    Maker(
            String word,
            OwnersKind kind,
            String section,
            Moves moves,
            String scopeLabel,
            Map<String, String> marks,
            Set<String> enforced) {
        this.word = word;
        this.kind = kind;
        this.section = section;
        this.moves = moves;
        this.scopeLabel = scopeLabel;
        this.marks = marks;
        this.enforced = enforced;
    }

    /** As users read and write it. */
    public String word() {
        return word;
    }

    /** Of the resource that users write; {@link #NONE} has none, and its words are empty. */
    public OwnersKind kind() {
        return kind;
    }

    /** What that resource is called whose Patroni has this scope. */
    public String resource(String scope) {
        return moves == Moves.BY_RESOURCE ? scope.replaceFirst("-ha$", "") : scope;
    }

    /** How users set something in Patroni's configuration so that it lasts: a line such as {@code failsafe_mode: false}. */
    public String toSet(String line) {
        return keeps(line.split("[:.]", 2)[0])
                ? "add to %s: %s".formatted(section, line)
                : "patronictl edit-config: " + line;
    }

    /** Where a setting is to be changed, to follow "set it" or "lower it"; empty where that is Patroni itself. */
    public String place(String setting) {
        return moves == Moves.BY_RESOURCE
                ? " in %s (ttl is leaderLeaseDurationSeconds there, loop_wait is syncPeriodSeconds, and everything else is in dynamicConfiguration)"
                        .formatted(section.replace(".dynamicConfiguration", ""))
                : keeps(setting) ? " in " + section : "";
    }

    /** Whether it writes this setting to Patroni at each sync, whatever stands there. */
    private boolean keeps(String setting) {
        return moves != Moves.BY_PATRONI || enforced.contains(setting);
    }

    public Moves moves() {
        return moves;
    }

    /** Why Siaga can't work with this maker, with what to do instead; empty where it can. */
    public Optional<String> refusal() {
        return moves == Moves.UNDONE
                ? Optional.of(
                        "%s writes Patroni's configuration from its own resource every minute, and so undoes each failover: don't manage this estate with Siaga, or run its databases by another operator (docs/adopt.md)"
                                .formatted(word))
                : Optional.empty();
    }

    /** What its users do so that no two members are on one Node. */
    public String apart() {
        return switch (this) {
            case ZALANDO -> "set enable_pod_antiaffinity: true in the configuration of Zalando's operator";
            case PERCONA, CRUNCHY ->
                "give each of the resource's spec.instances a required podAntiAffinity at affinity";
            case NONE, STACKGRES ->
                "give the StatefulSet's template podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution with the policy's placement.topologyKey";
        };
    }

    /** What its users do so that the members of a city get other names. */
    public String renames() {
        return switch (this) {
            case ZALANDO ->
                "clone a standby city again, from a postgresql of another name, which is then the scope in its CityCluster";
            case PERCONA, CRUNCHY ->
                "in a standby city, add an entry of another name to the resource's spec.instances, and remove the old one once the new members stream";
            case NONE, STACKGRES ->
                "in a standby city, run the StatefulSet under another name as well, and delete the old one once the new members stream";
        };
    }

    /** No patch adds the fencing agent to the Pods of Crunchy's operator. So there Patroni alone must stop a primary. */
    public boolean fencedByPatroni() {
        return this == CRUNCHY;
    }

    /** The label that carries Patroni's scope. */
    public String scopeLabel() {
        return scopeLabel;
    }

    /** What a member carries beside its scope, and no other Pod of the cluster does. */
    public Map<String, String> marks() {
        return marks;
    }

    public static Optional<Maker> of(String word) {
        return Arrays.stream(values()).filter(maker -> maker.word.equals(word)).findFirst();
    }

    /** By the labels of the Pods that carry the scope. */
    public static Maker of(Collection<Map<String, String>> pods) {
        for (Map<String, String> labels : pods) {
            Maker maker = of(labels);
            if (maker != NONE) {
                return maker;
            }
        }
        return NONE;
    }

    private static Maker of(Map<String, String> labels) {
        if (labels.containsKey("postgres-operator.crunchydata.com/cluster")) {
            return labels.getOrDefault(MANAGED_BY, "").startsWith("percona") ? PERCONA : CRUNCHY;
        }
        if (labels.containsKey("stackgres.io/cluster-name") || labels.containsKey(STACKGRES.scopeLabel)) {
            return STACKGRES;
        }
        // The image alone, run by hand, has its name in the same label, but neither of the others.
        boolean spilo = labels.entrySet().containsAll(ZALANDO.marks.entrySet());
        return spilo
                        && labels.containsKey("cluster-name")
                        && (labels.containsKey("spilo-role") || labels.containsKey("team"))
                ? ZALANDO
                : NONE;
    }
}
