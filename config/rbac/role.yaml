# In the operator's own namespace: which replica leads, the record of the city's session at the quorum, which
# incidents were seen, and its own tokens.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: siaga}
rules:
  - apiGroups: [coordination.k8s.io] # the SDK doesn't start without "update", though it patches
    resources: [leases]
    verbs: [get, create, update, patch]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, create, update, patch]
  - apiGroups: [""] # the tokens that it shows to the fencing agents
    resources: [serviceaccounts/token]
    resourceNames: [siaga]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: siaga}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: siaga}
subjects:
  - {kind: ServiceAccount, name: siaga, namespace: siaga-system}
