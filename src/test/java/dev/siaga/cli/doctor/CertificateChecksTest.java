package dev.siaga.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.wire.PemTls;
import dev.siaga.cli.doctor.CertificateChecks.OtherCity;
import dev.siaga.cli.doctor.ClusterTls.Login;
import dev.siaga.cli.doctor.ClusterTls.Pem;
import dev.siaga.cli.doctor.Finding.Verdict;
import dev.siaga.lab.CertificateAuthority;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateChecksTest {
    private static final Pem NAMED = new Pem("named", false, Known.hidden("you may not read Secrets"));
    private static final Pem OWN = new Pem("db-ca", true, Known.hidden("you may not read Secrets"));

    @ParameterizedTest
    @CsvSource(textBlock = """
        # this Cluster's authority, the other city's
        own,   own,    FAULT
        own,   named,  ADVICE
        own,   unseen, ADVICE
        named, own,    UNKNOWN
        named, named,  UNKNOWN
        named, unseen, UNKNOWN
        """)
    void without_the_secrets_only_two_authorities_that_cloudnativepg_made_are_a_fault(
            String ours, String theirs, Verdict verdict) {
        Map<String, Pem> kinds = Map.of("own", OWN, "named", NAMED);
        Pem own = kinds.get(ours);

        Finding finding = only(
                new Login(Optional.of(own), Optional.of(own)),
                Optional.ofNullable(kinds.get(theirs)).map(pem -> tls(pem, pem, null)));

        assertEquals(verdict, finding.verdict());
    }

    @Test
    void the_server_and_the_client_are_checked_each_and_a_password_needs_no_certificate() {
        var shared = new CertificateAuthority("db");
        var namesake = new CertificateAuthority("db");
        Optional<ClusterTls> other = Optional.of(tls(signed(shared), authority(shared), null));

        Finding server = only(new Login(Optional.of(authority(namesake)), Optional.of(signed(shared))), other);
        Finding client = only(new Login(Optional.of(authority(shared)), Optional.of(signed(namesake))), other);
        Finding password = only(new Login(Optional.of(authority(shared)), Optional.empty()), other);

        assertEquals(
                List.of(Verdict.FAULT, Verdict.FAULT, Verdict.GOOD),
                List.of(server.verdict(), client.verdict(), password.verdict()));
        assertTrue(server.message().contains("server's certificate"), server.message());
        assertTrue(client.message().contains("client authority"), client.message());
    }

    @Test
    void any_authority_of_a_bundle_is_enough() {
        var ours = new CertificateAuthority("jakarta");
        var theirs = new CertificateAuthority("bandung");
        Pem bundle = pem(ours.certificatePem(), theirs.certificatePem());

        Finding finding = only(
                new Login(Optional.of(bundle), Optional.of(signed(ours))),
                Optional.of(tls(signed(theirs), bundle, null)));

        assertEquals(Verdict.GOOD, finding.verdict());
    }

    @Test
    void a_chain_leads_through_an_intermediate_authority() {
        var root = new CertificateAuthority("root");
        CertificateAuthority bandung = root.intermediate("bandung");
        String leaf = bandung.client("CN=db").certificate();
        var login = new Login(Optional.of(authority(root)), Optional.empty());

        assertEquals(
                List.of(Verdict.GOOD, Verdict.GOOD, Verdict.FAULT),
                Stream.of(
                                tls(pem(leaf, bandung.certificatePem()), authority(root), null),
                                tls(pem(leaf), pem(bandung.certificatePem(), root.certificatePem()), null),
                                tls(pem(leaf), authority(root), null))
                        .map(other -> only(login, Optional.of(other)).verdict())
                        .toList());
    }

    private static Finding only(Login login, Optional<ClusterTls> other) {
        List<Finding> findings = CertificateChecks.of(
                tls(NAMED, NAMED, login),
                List.of(
                        new OtherCity("bandung", Optional.empty(), other),
                        new OtherCity("surabaya", Optional.empty(), other)));
        assertEquals(1, findings.size(), findings::toString);
        return findings.getFirst();
    }

    private static ClusterTls tls(Pem server, Pem clientAuthority, Login login) {
        return new ClusterTls("orders-db", server, clientAuthority, Map.of(), login);
    }

    private static Pem authority(CertificateAuthority authority) {
        return pem(authority.certificatePem());
    }

    private static Pem signed(CertificateAuthority authority) {
        return pem(authority.client("CN=db").certificate());
    }

    private static Pem pem(String... certificates) {
        try {
            return new Pem(
                    "secret",
                    false,
                    Known.seen(PemTls.certificates(String.join("\n", certificates)).stream()
                            .map(X509Certificate.class::cast)
                            .toList()));
        } catch (CertificateException e) {
            throw new AssertionError(e);
        }
    }
}
