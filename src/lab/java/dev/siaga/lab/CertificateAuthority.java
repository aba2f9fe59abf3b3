package dev.siaga.lab;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority: the lab has one per city for Kubernetes, and one for the quorum, which live as long as it does. */
public final class CertificateAuthority {
    private static final Duration LIFETIME = Duration.ofDays(365);
    private static final SecureRandom RANDOM = new SecureRandom();

    private final X500Name name;
    private final PrivateKey key;
    private final X509Certificate certificate;
    private final Clock clock;

    public CertificateAuthority(String commonName) {
        clock = Clock.systemUTC();
        name = new X500Name("CN=" + commonName);
        KeyPair keys = newEcKeys();
        key = keys.getPrivate();
        certificate =
                sign(name, keys.getPublic(), true, List.of(), new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
    }

    private CertificateAuthority(X509Certificate certificate, PrivateKey key, Clock clock) {
        this.clock = clock;
        name = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        this.key = key;
        this.certificate = certificate;
    }

    /** One that somebody else has made, with a key of an elliptic curve. */
    public static CertificateAuthority of(Credentials credentials) {
        return new CertificateAuthority(
                Pem.certificate(credentials.certificate()), Pem.ecKey(credentials.key()), Clock.systemUTC());
    }

    public CertificateAuthority intermediate(String commonName) {
        KeyPair keys = newEcKeys();
        var signed = sign(
                new X500Name("CN=" + commonName),
                keys.getPublic(),
                true,
                List.of(),
                new KeyUsage(KeyUsage.keyCertSign));
        return new CertificateAuthority(signed, keys.getPrivate(), clock);
    }

    /** The same authority, whose certificates end at that time. */
    public CertificateAuthority endingAt(Instant end) {
        return new CertificateAuthority(certificate, key, Clock.fixed(end.minus(LIFETIME), ZoneOffset.UTC));
    }

    /** Its own certificate and key, for somebody else to sign with. */
    public Credentials credentials() {
        return new Credentials(certificatePem(), Pem.ofEcKey(key));
    }

    public String certificatePem() {
        return Pem.of(certificate);
    }

    /** For a server that is also a client of its peers: etcd's gateway calls its own server with this certificate. */
    public Credentials server(String commonName, List<String> addresses) {
        var names =
                addresses.stream().map(CertificateAuthority::alternativeName).toList();
        return issue("CN=" + commonName, newEcKeys(), names);
    }

    public Credentials client(String subject) {
        return issue(subject, newEcKeys(), List.of());
    }

    /** One that says who it is by alternative names: addresses, or URIs. */
    public Credentials client(String subject, List<String> names) {
        return issue(
                subject,
                newEcKeys(),
                names.stream().map(CertificateAuthority::alternativeName).toList());
    }

    /** For a kubeconfig: the Java client of Kubernetes takes any other form of a key for an RSA key. */
    Credentials kubernetesUser(String subject) {
        KeyPair keys = newEcKeys();
        return new Credentials(issue(subject, keys, List.of()).certificate(), Pem.ofEcKey(keys.getPrivate()));
    }

    private Credentials issue(String subject, KeyPair owner, List<GeneralName> names) {
        var usage = new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment);
        var issued = sign(new X500Name(subject), owner.getPublic(), false, names, usage);
        return new Credentials(Pem.of(issued), Pem.of(owner.getPrivate()));
    }

    private X509Certificate sign(
            X500Name subject, PublicKey key, boolean authority, List<GeneralName> names, KeyUsage usage) {
        var now = clock.instant();
        var builder = new JcaX509v3CertificateBuilder(
                name,
                new BigInteger(120, RANDOM),
                Date.from(now.minus(Duration.ofHours(1))),
                Date.from(now.plus(LIFETIME)),
                subject,
                key);
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
            builder.addExtension(Extension.keyUsage, true, usage);
            if (!authority) {
                var purposes = new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
                builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            }
            if (!names.isEmpty()) {
                var alternatives = new GeneralNames(names.toArray(GeneralName[]::new));
                builder.addExtension(Extension.subjectAlternativeName, false, alternatives);
            }
            var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(this.key);
            return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
        } catch (CertIOException | OperatorCreationException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign a certificate for " + subject, e);
        }
    }

    private static GeneralName alternativeName(String address) {
        if (address.contains("://")) {
            return new GeneralName(GeneralName.uniformResourceIdentifier, address);
        }
        var isIp = Character.isDigit(address.charAt(0));
        return new GeneralName(isIp ? GeneralName.iPAddress : GeneralName.dNSName, address);
    }

    static KeyPair newEcKeys() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256, RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
