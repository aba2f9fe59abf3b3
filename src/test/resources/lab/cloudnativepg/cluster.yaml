apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: "{{name}}"
  namespace: orders
  annotations: {{annotations}}
spec:
  instances: 2
  imageName: lab.invalid/postgresql:{{postgres}}
  storage: {size: 1Gi}
  primaryLease: {leaseDurationSeconds: 6, renewDeadlineSeconds: 3, retryPeriodSeconds: 1}
  probes: {liveness: {isolationCheck: {enabled: true, connectionTimeout: {{connectionTimeout}} }}}
  smartShutdownTimeout: 0
  postgresql:
    pg_hba: [host app app all trust]
  bootstrap:
    initdb:
      postInitApplicationSQL:
        - CREATE TABLE writes (at timestamptz DEFAULT clock_timestamp())
        - ALTER TABLE writes OWNER TO app
