apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: jakarta}
spec:
  patroni: {scope: orders-db}
  streaming: {host: 10.10.254.10}
  services:
    - {name: api, main: {matchLabels: {app: api}, port: 8080}}
  gateway: {address: 10.10.254.20}
---
apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: bandung}
spec:
  patroni: {scope: orders-db}
  streaming: {host: 10.20.254.10}
  nearest: [jakarta, surabaya]
  services: [{name: api, main: {matchLabels: {app: api}, port: 8080}}]
  gateway: {address: 10.20.254.20}
---
apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: surabaya}
spec:
  patroni: {scope: orders-db}
  streaming: {host: 10.30.254.10}
---
apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders}
spec: {cities: [jakarta, bandung, surabaya], preferredPrimary: bandung, databaseDownAfter: 10m}
