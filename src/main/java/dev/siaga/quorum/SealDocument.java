package dev.siaga.quorum;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.siaga.rules.failover.model.WalReceiverStopped;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** {@link WalReceiverStopped} as a part of a city's beacon. */
@RegisterForReflection
@JsonIgnoreProperties(ignoreUnknown = true)
record SealDocument(long epoch, int suspicion, List<String> has, boolean whole) {
    WalReceiverStopped parse() {
        return new WalReceiverStopped(
                QuorumDocuments.atLeastOne("seal.epoch", epoch),
                suspicion,
                Set.copyOf(Optional.ofNullable(has).orElse(List.of())),
                whole);
    }

    static SealDocument of(WalReceiverStopped seal) {
        return new SealDocument(
                seal.epoch(), seal.suspicion(), seal.has().stream().sorted().toList(), seal.whole());
    }
}
