package dev.siaga.cli;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
        name = "cost",
        aliases = "costs",
        description =
                "What a day costs in each city, of its database and of each service, and what a switchover would change.")
final class CostCommand extends EstateCommand implements Runnable {
    private record Asked(FailoverPolicy policy, List<CityCluster> cities) {}

    @Override
    public void run() {
        Asked asked = connection().here(this::ask);
        output().print(
                        asked.cities(),
                        () -> CostText.lines(
                                asked.cities(),
                                Optional.ofNullable(asked.policy().getStatus()).map(FailoverPolicyStatus::holder)));
    }

    private Asked ask(Cluster cluster) {
        FailoverPolicy policy = cluster.meant(FailoverPolicy.class, estate());
        List<String> listed = policy.getSpec().cities();
        return new Asked(
                policy,
                cluster.all(CityCluster.class).stream()
                        .filter(city -> listed.contains(city.getMetadata().getName()))
                        .toList());
    }
}
