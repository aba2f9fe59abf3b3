package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Command;
import dev.siaga.lab.Lab;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;

/** The copies that Siaga and its guards have left on the cities' disks. */
public final class KeptCopies {
    private KeptCopies() {}

    /** As an administrator does between two failures: the lab's small disks have room for a few only. */
    public static void remove(Lab lab) {
        for (City city : lab.everyCity()) {
            var volumes = lab.city(city.name()).client().persistentVolumes();
            for (PersistentVolume volume : volumes.list().getItems()) {
                if ("Released".equals(volume.getStatus().getPhase())) {
                    volumes.withName(volume.getMetadata().getName())
                            .patch(
                                    PatchContext.of(PatchType.JSON_MERGE),
                                    "{\"spec\": {\"persistentVolumeReclaimPolicy\": \"Delete\"}}");
                } else if (volume.getSpec().getLocal() != null) {
                    Command.run(List.of("rm", "-rf", volume.getSpec().getLocal().getPath() + "/siaga-kept-wal"));
                }
            }
        }
    }
}
