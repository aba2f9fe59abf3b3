package dev.siaga.cli.doctor;

import dev.siaga.rules.failover.model.Estate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The certificates that a Cluster of CloudNativePG shows and trusts.
 *
 * @param entries by the address of the external cluster
 * @param added what an entry has that Siaga's patch adds
 */
public record ClusterTls(
        String cluster, Pem server, Pem clientAuthority, Map<Estate.Upstream, Login> entries, Login added) {

    /**
     * The certificates in one key of a Secret.
     *
     * @param ownAuthority whether they are of an authority that CloudNativePG has made for this Cluster alone
     */
    public record Pem(String secret, boolean ownAuthority, Known<List<X509Certificate>> certificates) {}

    /** How the Cluster connects to another. It may verify no server, and it may log in with a password. */
    public record Login(Optional<Pem> serverAuthority, Optional<Pem> certificate) {}

    Login loginAt(Optional<Estate.Upstream> address) {
        return address.map(entries::get).orElse(added);
    }
}
