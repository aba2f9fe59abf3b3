package dev.siaga.cli;

import dev.siaga.adapter.patroni.Maker;
import dev.siaga.cli.doctor.Facts;
import dev.siaga.cli.doctor.Known;
import dev.siaga.rules.failover.model.Timing;
import java.util.Optional;

/** A Patroni cluster as it was found in a city's Kubernetes API. {@code standby}: it streams from elsewhere already. {@code resource}: from which its maker made it. */
record FoundPatroni(
        String namespace,
        String scope,
        String scopeLabel,
        Facts.Settings settings,
        boolean standby,
        Optional<PrimaryService.Address> address,
        Optional<String> credentialsSecret,
        Maker maker,
        Known<Optional<OwnersResource>> resource,
        Optional<String> secretTrouble) {
    /** With the reason why the Secret that its CityCluster names can't be used as it is. */
    FoundPatroni withSecretTrouble(Optional<String> trouble) {
        return new FoundPatroni(
                namespace, scope, scopeLabel, settings, standby, address, credentialsSecret, maker, resource, trouble);
    }

    Timing.LockTiming timing() {
        return settings.timing();
    }
}
