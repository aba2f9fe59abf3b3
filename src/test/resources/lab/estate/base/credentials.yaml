# The same in every city: a city that rejoins signs in to the one it follows with its own copy.
apiVersion: v1
kind: Secret
metadata: {name: orders-db-credentials, labels: {siaga.dev/for: postgresql}} # Siaga never reads it
stringData:
  superuser-password: lab-superuser
  replication-password: lab-replication
  rewind-password: lab-rewind
  app-password: app
---
apiVersion: v1
kind: Secret
metadata: {name: orders-db-rest, labels: {siaga.dev/for: patroni}}
type: kubernetes.io/basic-auth
stringData:
  username: siaga
  password: lab-rest
---
# Siaga reads no Secret that isn't granted to it by name: those that the CityClusters name.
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
