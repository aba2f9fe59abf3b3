package dev.siaga.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A city's Cluster of CloudNativePG. A new Pod patch starts a rolling update, unless the Cluster has switched that off. So
 * the same request also orders a restart, and each instance restarts once in both cases.
 */
record CloudNativePgDatabase(Site site, InitCloudNativePg init, Waiting waiting) implements CityDatabase {
    @Override
    public boolean standby() {
        return found().state().replica();
    }

    @Override
    public Optional<String> unsteady() {
        return cluster().look().unsteady();
    }

    @Override
    public Optional<Change> preparation() {
        String image = FoundCluster.agentImage(found().image(), init.operators());
        ObjectNode patch = init.mergePatch(site.city());
        MemberPods instances = cluster().pods();
        int outdated = instances.outdated(image).size();
        if (outdated == 0) {
            patch.remove("metadata");
            return Optional.of(Change.write(
                            site,
                            "give the Cluster %s the external clusters and the shutdown that a failover needs"
                                    .formatted(name()),
                            waiting,
                            () -> cluster().patch(patch)))
                    .filter(_ -> new MergePatch(patch).changes(found().document()));
        }
        boolean underWay = outdated < instances.all().size() && !new MergePatch(patch).changes(found().document());
        String what = "give the Cluster %s the fencing agent %s, which restarts %s"
                .formatted(name(), image, Words.count(outdated, "instance"));
        return Optional.of(new Change(site, what, true, () -> restart(patch, image, underWay)));
    }

    private void restart(ObjectNode patch, String image, boolean underWay) {
        if (!underWay) {
            String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
            waiting.write(
                    site.city() + ": couldn't add the agent", () -> cluster().restart(patch, now));
        }
        waiting.until(
                "the instances in " + site.city(),
                () -> unsteady().or(() -> cluster().pods().withoutAgent(image)));
    }

    private CloudNativePgInstances cluster() {
        return new CloudNativePgInstances(site.cluster(), name());
    }

    private FoundCluster found() {
        return init.found().get(site.city());
    }

    private String name() {
        return found().state().name();
    }
}
