# Who may reach an estate's Patroni members: Siaga the REST interface, the fencing agent and PostgreSQL's port, which shows that
# a primary has ended; members each other; clients PostgreSQL. Apply it alike in every city: any of them may become primary, and
# then all others stream from it and write to it, and their operators ask whether it lives. Put in your cities' networks,
# as your load balancer shows them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: orders-db, namespace: orders}
spec:
  podSelector:
    matchLabels: {cluster-name: orders-db}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: siaga-system}
          podSelector:
            matchLabels: {app.kubernetes.io/name: siaga, app.kubernetes.io/component: operator}
      ports:
        - {protocol: TCP, port: 8008}
        - {protocol: TCP, port: 8018}
        - {protocol: TCP, port: 5432}
    - from:
        - podSelector:
            matchLabels: {cluster-name: orders-db}
      ports:
        - {protocol: TCP, port: 8008}
        - {protocol: TCP, port: 5432}
    - from:
        - podSelector: {} # the applications of this namespace
        - ipBlock: {cidr: 10.10.0.0/16} # Jakarta
        - ipBlock: {cidr: 10.20.0.0/16} # Bandung
        - ipBlock: {cidr: 10.30.0.0/16} # Surabaya
      ports:
        - {protocol: TCP, port: 5432}
