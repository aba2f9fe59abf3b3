# What Patroni may do: its lock and configuration are Endpoints, its role is a label of its Pod.
apiVersion: v1
kind: ServiceAccount
metadata: {name: orders-db}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: orders-db}
rules:
  - apiGroups: [""]
    resources: [configmaps, endpoints]
    verbs: [create, get, list, patch, update, watch, delete, deletecollection]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, patch, update, watch]
  - apiGroups: [""]
    resources: [services]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: orders-db}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: orders-db}
subjects:
  - {kind: ServiceAccount, name: orders-db}
---
# Has no selector: Patroni itself writes its Endpoints, which are also its leader lock.
apiVersion: v1
kind: Service
metadata:
  name: orders-db
  labels: {application: patroni, cluster-name: orders-db}
spec:
  ports: [{name: postgresql, port: 5432}]
---
# Keeps the Endpoints that hold Patroni's configuration.
apiVersion: v1
kind: Service
metadata:
  name: orders-db-config
  labels: {application: patroni, cluster-name: orders-db}
spec:
  clusterIP: None
---
apiVersion: v1
kind: Service
metadata: {name: orders-db-members}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {application: patroni, cluster-name: orders-db}
  ports:
    - {name: postgresql, port: 5432}
    - {name: patroni, port: 8008}
---
# The address that other cities stream from: CityCluster.spec.streaming.host. Without a primary here it leads nowhere, on purpose.
# In a cloud, ask for an internal load balancer for this Service and the next: see docs/install.md.
apiVersion: v1
kind: Service
metadata: {name: orders-db-stream}
spec:
  type: LoadBalancer
  loadBalancerSourceRanges: [10.0.0.0/8] # the networks of all cities
  selector: {application: patroni, cluster-name: orders-db, role: primary}
  ports: [{name: postgresql, port: 5432}]
---
# The address that other cities' readers are sent to: CityCluster.spec.streaming.readHost.
apiVersion: v1
kind: Service
metadata: {name: orders-db-read}
spec:
  type: LoadBalancer
  loadBalancerSourceRanges: [10.0.0.0/8] # the networks of all cities
  selector: {application: patroni, cluster-name: orders-db, database: orders}
  ports: [{name: postgresql, port: 5432}]
