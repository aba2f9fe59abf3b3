# Bound only in the namespaces of estates, by the RoleBinding that kubectl siaga init writes. Who may change a Cluster can read all its data.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: siaga-cloudnativepg}
rules:
  - apiGroups: [postgresql.cnpg.io] # its role, its source and its synchronous standbys
    resources: [clusters]
    verbs: [get, patch]
  - apiGroups: [postgresql.cnpg.io] # which instance is promoted; and a new bootstrap, to clone a city again
    resources: [clusters/status]
    verbs: [patch]
  - apiGroups: [""] # the claims of a city that is cloned again
    resources: [persistentvolumeclaims]
    verbs: [list]
  - apiGroups: [postgresql.cnpg.io] # the snapshots from which its new replicas would start
    resources: [backups]
    verbs: [list]
  - apiGroups: [""] # the list of lost transactions, when its copy has expired
    resources: [configmaps]
    verbs: [delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: siaga-cloudnativepg-fence}
rules:
  - apiGroups: [admissionregistration.k8s.io] # put right when it was edited, and back when it was deleted
    resources: [validatingadmissionpolicies]
    resourceNames: [siaga-cloudnativepg]
    verbs: [get, create, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: siaga-cloudnativepg-fence}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: siaga-cloudnativepg-fence}
subjects:
  - {kind: ServiceAccount, name: siaga, namespace: siaga-system}
