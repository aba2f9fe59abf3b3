package dev.siaga.operator;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/** How Siaga writes objects of its own: it claims the fields it sends, whoever else has written them, and no others. */
public final class Apply {
    private static final String MANAGER = "siaga";

    public static final PatchContext AS_SIAGA = new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager(MANAGER)
            .withForce(true)
            .build();

    private Apply() {}

    /** For what an apply can't do: to remove a field that somebody else has written. */
    public static PatchContext by(PatchType type) {
        return new PatchContext.Builder()
                .withPatchType(type)
                .withFieldManager(MANAGER)
                .build();
    }
}
