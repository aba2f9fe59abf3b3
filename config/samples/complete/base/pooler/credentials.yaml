# The user siaga exists only in PgBouncer. Give it the same password in both Secrets.
apiVersion: v1
kind: Secret
metadata: {name: orders-pooler-users, labels: {siaga.dev/for: postgresql}} # Siaga never reads it
stringData:
  userlist.txt: |
    "app" "replace-me"
    "siaga" "replace-me"
---
apiVersion: v1
kind: Secret
metadata: {name: orders-pooler-admin, labels: {siaga.dev/for: pooler}}
type: kubernetes.io/basic-auth
stringData:
  username: siaga
  password: replace-me
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: siaga-pooler}
rules:
  - {apiGroups: [""], resources: [secrets], resourceNames: [orders-pooler-admin], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: siaga-pooler}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: siaga-pooler}
subjects:
  - {kind: ServiceAccount, name: siaga, namespace: siaga-system}
