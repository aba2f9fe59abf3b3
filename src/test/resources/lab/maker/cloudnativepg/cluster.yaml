# A city's database as docs/cloudnativepg.md describes it; the lab fills in what stands in double braces.
apiVersion: v1
kind: Secret
metadata: {name: orders-db-ca, namespace: orders}
stringData:
  ca.crt: |
    {{authority}}
  ca.key: |
    {{key}}
---
apiVersion: v1
kind: Secret
metadata: {name: orders-db-superuser, namespace: orders}
type: kubernetes.io/basic-auth
stringData: {username: postgres, password: lab-superuser}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: {{name}}
  namespace: orders
  annotations:
    cnpg.io/podPatch: |
      {{podPatch}}
spec:
  instances: 2
  imageName: lab.invalid/postgresql:{{postgres}}
  inheritedMetadata: {labels: {estate: orders}}
  storage: {size: 1Gi}
  affinity: {podAntiAffinityType: required}
  smartShutdownTimeout: 0
  enableSuperuserAccess: true
  superuserSecret: {name: orders-db-superuser}
  certificates: {serverCASecret: orders-db-ca, clientCASecret: orders-db-ca}
  postgresql:
    parameters: {max_connections: "50", max_wal_size: 256MB, wal_keep_size: 128MB, shared_buffers: 16MB}
    pg_hba: [host all all all trust] # a login by SCRAM costs the lab's probes too much
  plugins: [{{plugins}}]
  managed:
    services:
      additional:
        - selectorType: rw
          serviceTemplate:
            metadata: {name: orders-db-stream, annotations: {metallb.io/loadBalancerIPs: 10.{{number}}.254.10}}
            spec: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]}
        - selectorType: r
          serviceTemplate:
            metadata: {name: orders-db-read, annotations: {metallb.io/loadBalancerIPs: 10.{{number}}.254.11}}
            spec: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]}
  bootstrap:
    {{bootstrap}}
  replica: {primary: {{primary}}, source: {{primary}}}
  externalClusters:
{{externalClusters}}    - name: nowhere
      connectionParameters: {host: 127.0.0.1, port: "1"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: siaga-cloudnativepg, namespace: orders}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: siaga-cloudnativepg}
subjects:
  - {kind: ServiceAccount, name: siaga, namespace: siaga-system}
