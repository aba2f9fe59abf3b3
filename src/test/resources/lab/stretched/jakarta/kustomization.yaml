apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: orders-stretched
resources: [../base]
configMapGenerator:
  - name: orders-db-city
    options: {disableNameSuffixHash: true}
    literals: [CITY=jakarta, "ETCD_HOSTS=10.10.0.1:2479,10.20.0.1:2479,10.30.0.1:2479"]
patches:
  - target: {kind: StatefulSet, name: orders-db}
    options: {allowNameChange: true}
    patch: '- {op: replace, path: /metadata/name, value: stretched-jakarta}'
