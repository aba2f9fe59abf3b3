# Two estates whose namespaces and names are alike once they are joined by a dash. They have a permit and no database: all there is to guard is what Patroni would
# write.
apiVersion: v1
kind: Namespace
metadata: {name: {{namespace}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: siaga-estates, namespace: {{namespace}}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: siaga}
subjects:
  - {kind: ServiceAccount, name: siaga, namespace: siaga-system}
---
apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: {{policy}}, namespace: {{namespace}}}
spec:
  cities: [{{cities}}]
  preferredPrimary: {{first}}
  rto: 1m
  rpo: 10s
  lease: {duration: 8s, renewEvery: 2s, margin: 2s}
  patroni: {ttl: 20s, loopWait: 2s, retryTimeout: 3s}
{{clusters}}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: {{policy}}-primacy
  namespace: {{namespace}}
  annotations: {siaga.dev/role: standby, siaga.dev/epoch: "0"}
