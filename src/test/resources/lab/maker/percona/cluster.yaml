# A city's database as users of Percona's operator write it, and what else their operator makes of it once; the lab fills in what stands in double braces.
apiVersion: v1
kind: Namespace
metadata: {name: orders}
---
apiVersion: pgv2.percona.com/v2
kind: PerconaPGCluster
metadata: {name: orders-db, namespace: orders}
spec:
  crVersion: 2.9.0
  postgresVersion: 15
  backups: {enabled: false}
  instances:
    - name: {{city}}
      replicas: 2
      dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  expose: {type: LoadBalancer, annotations: {metallb.io/loadBalancerIPs: 10.{{number}}.254.10}}
  exposeReplicas: {type: LoadBalancer, annotations: {metallb.io/loadBalancerIPs: 10.{{number}}.254.11}}
  patroni: # the FailoverPolicy says the same
    leaderLeaseDurationSeconds: 20
    syncPeriodSeconds: 2
    dynamicConfiguration:
      retry_timeout: 3
      postgresql:
        remove_data_directory_on_rewind_failure: true
        parameters: {restore_command: "false", max_connections: 50, max_slot_wal_keep_size: 1GB}
        pg_hba: [host all all all md5] # the lab's clients speak without TLS{{standby}}
---
apiVersion: v1
kind: Secret
metadata: {name: orders-db-cluster-cert, namespace: orders, labels: {siaga.dev/for: patroni}}
stringData: {ca.crt: {{authority}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: siaga-patroni, namespace: orders}
rules:
  - {apiGroups: [""], resources: [secrets], resourceNames: [orders-db-cluster-cert], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: siaga-patroni, namespace: orders}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: siaga-patroni}
subjects:
  - {kind: ServiceAccount, name: siaga, namespace: siaga-system}
---
apiVersion: v1
kind: Service
metadata:
  name: orders-db-ha
  namespace: orders
  labels: {postgres-operator.crunchydata.com/cluster: orders-db, postgres-operator.crunchydata.com/patroni: orders-db-ha}
  annotations: {metallb.io/loadBalancerIPs: 10.{{number}}.254.10}
spec: # no selector: Patroni keeps its Endpoints
  type: LoadBalancer
  ports: [{name: postgres, port: 5432, targetPort: postgres}]
---
apiVersion: v1
kind: Service
metadata:
  name: orders-db-ha-config
  namespace: orders
  labels: {postgres-operator.crunchydata.com/cluster: orders-db, postgres-operator.crunchydata.com/patroni: orders-db-ha}
spec: {clusterIP: None}
---
apiVersion: v1
kind: Service
metadata: {name: orders-db-pods, namespace: orders, labels: {postgres-operator.crunchydata.com/cluster: orders-db}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {postgres-operator.crunchydata.com/cluster: orders-db}
---
apiVersion: v1
kind: Service
metadata:
  name: orders-db-replicas
  namespace: orders
  labels: {postgres-operator.crunchydata.com/cluster: orders-db}
  annotations: {metallb.io/loadBalancerIPs: 10.{{number}}.254.11}
spec:
  type: LoadBalancer
  selector: {postgres-operator.crunchydata.com/cluster: orders-db, postgres-operator.crunchydata.com/role: replica}
  ports: [{name: postgres, port: 5432, targetPort: postgres}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: percona-postgresql-operator, namespace: orders}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: orders-db-instance, namespace: orders}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: orders-db-instance, namespace: orders}
rules:
  - {apiGroups: [""], resources: [endpoints], verbs: [create, deletecollection, get, list, patch, watch]}
  - {apiGroups: [""], resources: [endpoints/restricted], verbs: [create]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, patch, watch]}
  - {apiGroups: [""], resources: [services], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: orders-db-instance, namespace: orders}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: orders-db-instance}
subjects:
  - {kind: ServiceAccount, name: orders-db-instance, namespace: orders}
  - {kind: ServiceAccount, name: percona-postgresql-operator, namespace: orders}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: percona-postgresql-operator, namespace: orders}
rules:
  - {apiGroups: [pgv2.percona.com], resources: [perconapgclusters], verbs: [get]}
  - {apiGroups: [apps], resources: [statefulsets], verbs: [list]}
  - {apiGroups: [""], resources: [configmaps], verbs: [create, get, patch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [create, get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: percona-postgresql-operator, namespace: orders}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: percona-postgresql-operator}
subjects:
  - {kind: ServiceAccount, name: percona-postgresql-operator, namespace: orders}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: percona-postgresql-operator, namespace: orders}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: percona-postgresql-operator}}
  template:
    metadata: {labels: {app.kubernetes.io/name: percona-postgresql-operator}}
    spec:
      serviceAccountName: percona-postgresql-operator
      terminationGracePeriodSeconds: 1
      containers:
        - name: operator
          image: docker.io/percona/percona-postgresql-operator:2.9.0
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {}}]
