package dev.siaga.lab.maker;

import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.Credentials;
import dev.siaga.lab.ObjectStore;
import dev.siaga.lab.Template;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/** CloudNativePG's Barman Cloud plugin, with which a Cluster archives into its own folder of the lab's object store. */
final class BarmanCloud {
    private static final Template PLUGIN = Template.read(CloudNativePg.MANIFESTS + "barman-plugin.yaml");
    private static final Template STORE = Template.read(CloudNativePg.MANIFESTS + "object-store.yaml");

    private BarmanCloud() {}

    /** The entry of a Cluster's {@code spec.plugins}. */
    static String entry(String serverName) {
        return "{name: barman-cloud.cloudnative-pg.io, isWALArchiver: true, parameters: {barmanObjectName: orders-backups, serverName: %s}}"
                .formatted(serverName);
    }

    /**
     * To be applied after CloudNativePG's operator, and before the Cluster.
     *
     * @param plugin the folder in which tools/install has put it
     */
    static List<Path> manifests(Path plugin, Path folder) throws IOException {
        var overlay = PLUGIN.overlay(folder.resolve("barman-plugin"), Map.of());
        Files.copy(
                plugin.resolve("manifest.yaml"), overlay.resolve("release.yaml"), StandardCopyOption.REPLACE_EXISTING);
        write(overlay, "server", selfIssued("barman-cloud"));
        write(overlay, "client", selfIssued("barman-cloud-client"));
        var store = STORE.filled(Map.of("url", ObjectStore.URL, "key", ObjectStore.KEY, "secret", ObjectStore.SECRET));
        return List.of(overlay, Files.writeString(folder.resolve("object-store.yaml"), store));
    }

    /** Each side trusts the other's certificate itself. Go's client offers its own only if that is also named as the issuer. */
    private static Credentials selfIssued(String name) {
        return new CertificateAuthority(name).server(name, List.of(name));
    }

    private static void write(Path folder, String name, Credentials credentials) throws IOException {
        Files.writeString(folder.resolve(name + ".crt"), credentials.certificate());
        Files.writeString(folder.resolve(name + ".key"), credentials.key());
    }
}
