package dev.siaga.lab.estate;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;

/** Changes what a resource asks for while an operator works on it. */
final class Specs {
    private Specs() {}

    /** By its path, since the operator may write the resource at the same time, and neither may make the other fail. */
    static void replace(Resource<?> resource, Object spec) {
        resource.patch(
                PatchContext.of(PatchType.JSON),
                "[{\"op\": \"replace\", \"path\": \"/spec\", \"value\": %s}]".formatted(Serialization.asJson(spec)));
    }
}
