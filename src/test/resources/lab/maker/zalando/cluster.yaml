# A city's database as users of Zalando's operator write it; the lab fills in what stands in double braces.
apiVersion: v1
kind: Namespace
metadata: {name: orders}
---
# Made before the operator would make them, alike in every city: a city that rejoins signs in to the one it follows with its own copy.
apiVersion: v1
kind: Secret
metadata: {name: postgres.orders-db.credentials.postgresql.acid.zalan.do, namespace: orders}
stringData: {username: postgres, password: lab-superuser}
---
apiVersion: v1
kind: Secret
metadata: {name: standby.orders-db.credentials.postgresql.acid.zalan.do, namespace: orders}
stringData: {username: standby, password: lab-replication}
---
apiVersion: v1
kind: Secret
metadata: {name: app.orders-db.credentials.postgresql.acid.zalan.do, namespace: orders}
stringData: {username: app, password: app}
---
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {name: orders-db, namespace: orders}
spec:
  teamId: orders
  numberOfInstances: 2
  volume: {size: 1Gi}
  users: {app: []}
  databases: {orders: app}
  postgresql:
    version: "{{postgres}}"
    parameters: {max_connections: "50"}
  patroni: {initdb: {encoding: UTF8, locale: C.UTF-8, data-checksums: "true"}}
  env: [{name: ALLOW_NOSSL, value: "true"}] # the lab's clients speak without TLS
  enableMasterLoadBalancer: true
  masterServiceAnnotations: {metallb.io/loadBalancerIPs: 10.{{number}}.254.10}
  enableReplicaLoadBalancer: true
  replicaServiceAnnotations: {metallb.io/loadBalancerIPs: 10.{{number}}.254.11}
  allowedSourceRanges: [10.0.0.0/8]
  enableConnectionPooler: true
  connectionPooler: {numberOfInstances: 1}
  enableLogicalBackup: true
  logicalBackupSchedule: "* * * * *"{{standby}}
