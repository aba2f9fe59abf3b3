# The Patroni cluster of one city; the lab fills in what stands in double braces.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: orders
resources: ["{{here}}/{{base}}"]
configMapGenerator:
  - name: orders-db-city
    options: {disableNameSuffixHash: true}
    literals: ["CITY={{city}}", "PEERS={{others}}", "USE_ENDPOINTS={{endpoints}}", "STANDBY_OF={{standbyOf}}"]
patches:
  - patch: |
      {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: orders-db}, spec: {{agent}} }
  - target: {kind: StatefulSet, name: orders-db}
    options: {allowNameChange: true}
    patch: '- {op: replace, path: /metadata/name, value: orders-db-{{city}}}'
  - target: {kind: Service, name: orders-db-stream}
    patch: '- {op: replace, path: /spec/loadBalancerIP, value: 10.{{number}}.254.10}'
  - target: {kind: Service, name: orders-db-read}
    patch: '- {op: replace, path: /spec/loadBalancerIP, value: 10.{{number}}.254.11}'
