package dev.siaga.app;

import dev.siaga.operator.Lead;
import dev.siaga.quorum.Sessions;

/** Requests to the API server that share their connections, and the threads that read the answers. */
enum ApiLane {
    /** The leader's Lease and the record of the session. They are few, and all estates depend on them. */
    HEARTBEAT,
    PERMITS,
    OTHERS,
    /** They use the threads of {@link #OTHERS}. */
    WATCHES;

    /**
     * @param path may begin with that of a proxy
     * @param namespace the operator's own
     */
    static ApiLane of(String path, String namespace) {
        String own = "/namespaces/" + namespace;
        if (path.contains("/apis/coordination.k8s.io/")) {
            return path.contains(own + "/leases/" + Lead.LEASE) ? HEARTBEAT : PERMITS;
        }
        return path.contains(own + "/configmaps/" + Sessions.RECORDS) ? HEARTBEAT : OTHERS;
    }
}
