package dev.siaga.cli.doctor;

import dev.siaga.cli.doctor.ClusterTls.Pem;
import dev.siaga.cli.doctor.Finding.Verdict;
import dev.siaga.rules.failover.model.Estate;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a Cluster of CloudNativePG and each city that it may have to follow trust each other's certificates. The
 * signatures decide: Secrets of one name can differ between cities, and Clusters with their own authorities work if each
 * has copies of the others' certificates.
 */
public final class CertificateChecks {
    private static final String CHECK = "certificates";
    private static final String OWN = "a Cluster without spec.certificates has its own certificate authority";
    private static final String REMEDY =
            "all cities need the same authority. Create its Secret in each, and name that in serverCASecret and clientCASecret of spec.certificates, and in each sslRootCert of spec.externalClusters";

    /** @param tls empty if the city wasn't asked, or its Cluster wasn't seen */
    public record OtherCity(String name, Optional<Estate.Upstream> address, Optional<ClusterTls> tls) {}

    private record Doubt(Verdict verdict, String why) {}

    private CertificateChecks() {}

    /** Cities of which the same is true share a finding. */
    public static List<Finding> of(ClusterTls own, List<OtherCity> others) {
        Map<Doubt, List<String>> cities = new LinkedHashMap<>();
        others.forEach(other -> worst(own.loginAt(other.address()), other.tls())
                .ifPresent(doubt ->
                        cities.computeIfAbsent(doubt, _ -> new ArrayList<>()).add(other.name())));
        String name = own.cluster();
        return cities.isEmpty()
                ? List.of(Finding.good(CHECK, name + " and the other cities trust each other's authorities"))
                : cities.entrySet().stream()
                        .map(each -> finding(name, String.join(", ", each.getValue()), each.getKey()))
                        .toList();
    }

    private static Finding finding(String cluster, String cities, Doubt doubt) {
        return switch (doubt.verdict()) {
            case FAULT ->
                Finding.fault(CHECK, "%s can't stream from %s: %s".formatted(cluster, cities, doubt.why()), REMEDY);
            case ADVICE ->
                Finding.advice(
                        CHECK, "%s probably can't stream from %s: %s".formatted(cluster, cities, doubt.why()), REMEDY);
            case UNKNOWN, GOOD ->
                Finding.unknown(
                        CHECK,
                        "the certificates of %s weren't compared with those of %s: %s"
                                .formatted(cluster, cities, doubt.why()));
        };
    }

    private static Optional<Doubt> worst(ClusterTls.Login login, Optional<ClusterTls> other) {
        Optional<Pem> clientAuthority = other.map(ClusterTls::clientAuthority);
        Optional<Doubt> ofServer = login.serverAuthority()
                .flatMap(authority -> other.map(ClusterTls::server)
                        .filter(server -> seen(server) && seen(authority))
                        .map(server -> unless(
                                trusted(server, clientAuthority, authority),
                                authority,
                                "no authority in its Secret %s has signed the server's certificate there"))
                        .orElseGet(() -> Optional.of(uncompared(authority, other.map(ClusterTls::server)))));
        Optional<Doubt> ofClient = login.certificate()
                .flatMap(certificate -> clientAuthority
                        .filter(authority -> seen(authority) && seen(certificate))
                        .map(authority -> unless(
                                trusted(certificate, login.serverAuthority(), authority),
                                certificate,
                                "its Secret %s has no certificate that the client authority there has signed"))
                        .orElseGet(() -> Optional.of(uncompared(certificate, clientAuthority))));
        return Stream.concat(ofServer.stream(), ofClient.stream()).min(Comparator.comparing(Doubt::verdict));
    }

    private static Optional<Doubt> unless(boolean trusted, Pem ours, String fault) {
        String why = fault.formatted(ours.secret()) + (ours.ownAuthority() ? ", and " + OWN : "");
        return Optional.of(new Doubt(Verdict.FAULT, why)).filter(_ -> !trusted);
    }

    /** By the manifests alone. A city that names its authority may have a copy of this Cluster's own. */
    private static Doubt uncompared(Pem ours, Optional<Pem> theirs) {
        if (ours.ownAuthority()) {
            return new Doubt(theirs.filter(Pem::ownAuthority).isPresent() ? Verdict.FAULT : Verdict.ADVICE, OWN);
        }
        return new Doubt(
                Verdict.UNKNOWN,
                hidden(ours)
                        .or(() -> theirs.flatMap(CertificateChecks::hidden))
                        .orElse("no Cluster was seen there. Name the contexts of all cities"));
    }

    /** @param ownTrust what the sender trusts itself. OpenSSL completes its chain from that */
    private static boolean trusted(Pem shown, Optional<Pem> ownTrust, Pem authority) {
        List<X509Certificate> chain = new ArrayList<>(all(shown).limit(1).toList());
        List<X509Certificate> intermediates = Stream.concat(
                        all(shown), ownTrust.stream().flatMap(CertificateChecks::all))
                .toList();
        for (int i = 0; i < chain.size(); i++) {
            X509Certificate signed = chain.get(i);
            if (all(authority).anyMatch(signer -> signs(signer, signed))) {
                return true;
            }
            for (X509Certificate signer : intermediates) {
                if (!chain.contains(signer) && signs(signer, signed)) {
                    chain.add(signer);
                }
            }
        }
        return false;
    }

    private static boolean signs(X509Certificate signer, X509Certificate signed) {
        try {
            signed.verify(signer.getPublicKey());
            return signed.getIssuerX500Principal().equals(signer.getSubjectX500Principal());
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static Stream<X509Certificate> all(Pem pem) {
        return pem.certificates() instanceof Known.Seen<List<X509Certificate>>(var all) ? all.stream() : Stream.empty();
    }

    private static boolean seen(Pem pem) {
        return hidden(pem).isEmpty();
    }

    private static Optional<String> hidden(Pem pem) {
        return pem.certificates() instanceof Known.Hidden<List<X509Certificate>>(String why)
                ? Optional.of(why)
                : Optional.empty();
    }
}
