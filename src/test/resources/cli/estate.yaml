apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders}
spec:
  cities: [jakarta, bandung, surabaya]
  preferredPrimary: jakarta
  lease: {duration: 40s, margin: 8s} # a busy API server notes a write late, which must not look like a wrong clock
---
apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: jakarta}
spec:
  patroni: {scope: orders-db, credentialsSecret: orders-db-rest}
  streaming: {host: 10.10.254.10, slot: siaga_jakarta}
---
apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: bandung}
spec:
  patroni: {scope: orders-db, credentialsSecret: orders-db-rest}
  streaming: {host: 10.20.254.10, slot: siaga_bandung}
---
apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: surabaya}
spec:
  patroni: {scope: orders-db, credentialsSecret: orders-db-rest}
  streaming: {host: 10.30.254.10, slot: siaga_surabaya}
---
apiVersion: siaga.dev/v1alpha1
kind: ServiceSLO
metadata: {name: api}
spec:
  service: api
  objective: 99.9
  indicator:
    ratio: {total: 'http_requests_total{job="api"}', bad: 'http_requests_total{job="api",code=~"5.."}'}
  prometheus: {urls: ["http://prometheus.monitoring:9090"]}
---
apiVersion: v1
kind: Secret
metadata: {name: orders-db-rest, labels: {siaga.dev/for: patroni}}
stringData: {username: siaga, password: secret}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: orders-members}
spec:
  minAvailable: 1
  selector: {matchLabels: {cluster-name: orders-db}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: siaga-patroni}
rules:
  - {apiGroups: [""], resources: [secrets], resourceNames: [orders-db-rest], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: siaga-patroni}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: siaga-patroni}
subjects:
  - {kind: ServiceAccount, name: siaga, namespace: siaga-system}
