package dev.siaga.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The certificates and kubeconfigs of one city's Kubernetes, written into one folder. */
final class CityPki {
    private final Folder folder;
    private final City city;
    private final CertificateAuthority authority;

    private CityPki(Folder folder, City city) {
        this.folder = folder;
        this.city = city;
        authority = new CertificateAuthority("siaga-lab-" + city.name());
    }

    static CityPki create(City city, Folder cityFolder) {
        var pki = new CityPki(cityFolder.folder("pki"), city);
        pki.folder.write("ca.crt", pki.authority.certificatePem());
        pki.folder.write("apiserver", pki.authority.server("kube-apiserver", pki.apiServerNames()));
        var serviceAccounts = CertificateAuthority.newEcKeys();
        pki.folder.write("service-accounts.key", Pem.of(serviceAccounts.getPrivate()));
        pki.folder.write("service-accounts.pub", Pem.of(serviceAccounts.getPublic()));
        pki.kubeconfig("controller-manager", pki.authority.kubernetesUser("CN=system:kube-controller-manager"));
        pki.kubeconfig("scheduler", pki.authority.kubernetesUser("CN=system:kube-scheduler"));
        pki.folder.write("kubelet-client", pki.authority.client("O=system:masters,CN=kube-apiserver"));
        var admin = pki.authority.kubernetesUser("O=system:masters,CN=admin");
        cityFolder.write("admin.kubeconfig", pki.kubeconfig("admin", admin));
        return pki;
    }

    /** Each Node has an identity of its own, with the rights of a Node. */
    void writeForNode(String name, Folder node) {
        node.write("ca.crt", authority.certificatePem());
        Map.of("kubelet", "O=system:nodes,CN=system:node:" + name, "kube-proxy", "CN=system:kube-proxy")
                .forEach((program, user) -> node.write(
                        program + ".kubeconfig",
                        new Kubeconfig(city, authority.certificatePem(), authority.kubernetesUser(user)).text()));
    }

    private List<String> apiServerNames() {
        return List.of(
                city.hostIp(),
                city.kubernetesServiceIp(),
                "kubernetes",
                "kubernetes.default",
                "kubernetes.default.svc",
                "kubernetes.default.svc.cluster.local");
    }

    private String kubeconfig(String name, Credentials user) {
        var text = new Kubeconfig(city, authority.certificatePem(), user).text();
        folder.write(name + ".kubeconfig", text);
        return text;
    }

    Path file(String name) {
        return folder.file(name);
    }
}
