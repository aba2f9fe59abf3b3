package dev.siaga.cli.doctor;

import java.util.List;
import java.util.SortedMap;

/** Objects that Siaga keeps for an estate, and that users may have made themselves. */
final class ObjectChecks {
    private static final String BUDGET = "disruption budget";
    private static final String SERVICES = "Services";

    private ObjectChecks() {}

    static List<Finding> budget(Facts facts) {
        return facts.budget().judged(BUDGET, budget -> List.of(budget(budget.names(), facts.awaitsAdoption())));
    }

    private static Finding budget(List<String> names, boolean dryRun) {
        String none = "no PodDisruptionBudget selects the members: a drain may take all of them";
        return switch (names.size()) {
            case 0 ->
                dryRun
                        ? Finding.advice(BUDGET, none, "Siaga makes <policy>-members when the dry run ends")
                        : Finding.fault(
                                BUDGET,
                                none,
                                "Siaga makes <policy>-members when it may; see that its operator runs, or apply one");
            case 1 -> Finding.good(BUDGET, names.getFirst() + " keeps members running during drains");
            default ->
                Finding.fault(
                        BUDGET,
                        Doctor.some(names)
                                + " all select the members: the API server evicts no Pod that two budgets select",
                        "delete all but one");
        };
    }

    static List<Finding> services(Facts facts) {
        return facts.hindered().judged(SERVICES, ObjectChecks::services);
    }

    private static List<Finding> services(SortedMap<String, String> hindered) {
        return hindered.isEmpty()
                ? List.of(Finding.good(SERVICES, "Siaga can route their clients"))
                : hindered.entrySet().stream()
                        .map(service -> Finding.told("Service " + service.getKey(), service.getValue()))
                        .toList();
    }
}
