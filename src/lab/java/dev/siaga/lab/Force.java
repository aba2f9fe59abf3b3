package dev.siaga.lab;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/** What only somebody does who means it. */
public final class Force {
    private Force() {}

    /** Deletes an object whose finalizers would keep it. */
    public static <T extends HasMetadata> void delete(Resource<T> object) {
        dropFinalizers(object);
        object.delete();
    }

    /** By a patch: an edit could conflict with the operator's writes. */
    public static <T extends HasMetadata> void dropFinalizers(Resource<T> object) {
        object.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
    }
}
