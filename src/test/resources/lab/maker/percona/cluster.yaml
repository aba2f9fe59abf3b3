# A city's database as docs/adopt.md describes it; the lab fills in what stands in double braces.
apiVersion: v1
kind: Secret
metadata: {name: orders-root, namespace: orders}
stringData: {root.crt: {{authority}}, root.key: {{key}}}
---
apiVersion: v1
kind: Secret
metadata:
  name: orders-db-pguser-postgres
  namespace: orders
  labels:
    postgres-operator.crunchydata.com/cluster: orders-db
    postgres-operator.crunchydata.com/pguser: postgres
    postgres-operator.crunchydata.com/role: pguser
stringData: {password: lab-superuser}
---
# The operator fills it. Siaga reads it only with this label.
apiVersion: v1
kind: Secret
metadata: {name: orders-db-cluster-cert, namespace: orders, labels: {siaga.dev/for: patroni}}
---
apiVersion: pgv2.percona.com/v2
kind: PerconaPGCluster
metadata: {name: orders-db, namespace: orders}
spec:
  crVersion: 2.9.0
  image: docker.io/percona/percona-distribution-postgresql:lab
  postgresVersion: {{postgres}}
  extensions: {builtin: {pg_audit: false, pg_stat_monitor: false}} # the lab's PostgreSQL lacks them
  backups: {enabled: false, pgbackrest: {image: unused}}
  proxy: {pgBouncer: {replicas: 0, image: "ghcr.io/your-organisation/pgbouncer:1.18"}}
  secrets: {customRootCATLSSecret: {name: orders-root}}
  users: [{name: postgres}]
  instances:
    - name: {{city}}
      replicas: 2
      dataVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {postgres-operator.crunchydata.com/data: postgres}}
  expose:
    type: LoadBalancer
    annotations: {metallb.io/loadBalancerIPs: 10.{{number}}.254.10}
    loadBalancerSourceRanges: [10.0.0.0/8]
  exposeReplicas:
    type: LoadBalancer
    annotations: {metallb.io/loadBalancerIPs: 10.{{number}}.254.11}
    loadBalancerSourceRanges: [10.0.0.0/8]
  patroni: # these are Patroni's defaults
    leaderLeaseDurationSeconds: 30
    syncPeriodSeconds: 10
    createReplicaMethods: [basebackup]
    dynamicConfiguration:
      retry_timeout: 10
      postgresql:
        use_slots: true
        parameters: {max_connections: 50, max_slot_wal_keep_size: 512MB, max_wal_size: 256MB, wal_keep_size: 128MB, shared_buffers: 16MB}
        pg_hba: [host all all all md5] # the lab's clients speak without TLS{{standby}}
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
