package dev.siaga.adapter.patroni;

import dev.siaga.adapter.patroni.PatroniAccess.Tls;
import dev.siaga.adapter.wire.KeptClients;
import dev.siaga.adapter.wire.PemTls;
import dev.siaga.adapter.wire.RestClients;
import dev.siaga.adapter.wire.Validity;
import io.quarkus.rest.client.reactive.QuarkusRestClientBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The rest clients of the members: those that are reached in the same way share one. */
final class Connections {
    private record Way(Optional<Tls> tls, Duration readTimeout) {}

    private final Duration connectTimeout;
    private final KeptClients<Way, PatroniApi> clients = new KeptClients<>();
    /** Who is at an address now: one client asks many. */
    private final Map<String, String> names = new ConcurrentHashMap<>();
    /** The certificate that was last shown at an address. */
    private final Map<String, Validity> shown = new ConcurrentHashMap<>();

    Connections(Duration connectTimeout) {
        this.connectTimeout = connectTimeout;
    }

    PatroniApi to(PatroniMember member, Duration readTimeout) {
        member.name().ifPresent(name -> names.put(member.address().getHost(), name));
        return clients.by(new Way(member.access().tls(), readTimeout), way -> build(member.address(), way));
    }

    Optional<Validity> shownBy(PatroniMember member) {
        return Optional.ofNullable(shown.get(member.address().getHost()));
    }

    private PatroniApi build(URI address, Way way) {
        QuarkusRestClientBuilder builder = RestClients.to(address, connectTimeout, way.readTimeout());

        way.tls().map(this::pemOf).ifPresent(builder::tlsConfiguration);
        return builder.build(PatroniApi.class);
    }

    /** Patroni's few threads each wait for the client's goodbye: six connections without one, and it answers nobody any more, its own kubelet neither. */
    private PemTls pemOf(Tls tls) {
        return tls.client()
                .map(own -> PemTls.trusting(tls.authority(), own.certificate(), own.key()))
                .orElseGet(() -> PemTls.trusting(tls.authority()))
                .closingInReturn()
                .knowing(tls.authority(), host -> Optional.ofNullable(names.get(host)), shown::put);
    }
}
