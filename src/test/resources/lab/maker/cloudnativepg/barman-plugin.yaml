# The Barman Cloud plugin as its own manifest installs it. The lab has no cert-manager, and signs the two certificates itself.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [release.yaml]
patches:
  - target: {group: cert-manager.io}
    patch: "{$patch: delete, apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: any}}"
secretGenerator:
  - {name: barman-cloud-server-tls, namespace: cnpg-system, type: kubernetes.io/tls, files: [tls.crt=server.crt, tls.key=server.key]}
  - {name: barman-cloud-client-tls, namespace: cnpg-system, type: kubernetes.io/tls, files: [tls.crt=client.crt, tls.key=client.key]}
generatorOptions: {disableNameSuffixHash: true}
