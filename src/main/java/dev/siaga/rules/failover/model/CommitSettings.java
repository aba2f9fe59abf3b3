package dev.siaga.rules.failover.model;

import java.util.Locale;
import java.util.Set;

/** What a primary answers by SQL about the settings that make its commits wait for standbys. */
public sealed interface CommitSettings {
    /** @param standbyNames empty text if commits wait for nobody */
    record Read(String synchronousCommit, String standbyNames) implements CommitSettings {}

    record Unknown(String why) implements CommitSettings {}

    /** Whether this value of {@code synchronous_commit} lets a commit end before a standby has flushed it. */
    static boolean belowOn(String synchronousCommit) {
        return Set.of("off", "false", "no", "0", "local", "remote_write")
                .contains(synchronousCommit.strip().toLowerCase(Locale.ROOT));
    }
}
