package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;

/** A name can be given again after a deletion. A uid can't. */
public final class Uids {
    private Uids() {}

    public static boolean differ(HasMetadata one, HasMetadata other) {
        return !one.getMetadata().getUid().equals(other.getMetadata().getUid());
    }
}
