# Rolls Siaga and the estate out city by city: Bandung, then Surabaya, then, by hand, Jakarta. Each step waits until the one before is healthy; the release gate
# in each application holds it back while a service level of that city allows no release. Needs progressive syncs (--enable-progressive-syncs).
# What gets into the branch that is followed has passed config/gitops/check: anti-affinity, budgets, probes, resources, restricted Pods, and images that were scanned.
# In Jakarta: argocd app sync siaga-jakarta orders-jakarta, once you have looked at the other two.
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: siaga, namespace: argocd}
spec:
  goTemplate: true
  goTemplateOptions: [missingkey=error]
  generators:
    - matrix:
        generators:
          - list:
              elements:
                - {city: bandung, server: "https://api.bandung.example.org:6443"}
                - {city: surabaya, server: "https://api.surabaya.example.org:6443"}
                - {city: jakarta, server: "https://api.jakarta.example.org:6443"}
          - list:
              elements:
                - {part: siaga, path: config/overlays, namespace: siaga-system}
                - {part: orders, path: config/samples/complete, namespace: orders}
  syncPolicy: {preserveResourcesOnDeletion: true} # databases and quorum members outlive this object
  strategy:
    type: RollingSync
    rollingSync:
      steps:
        - matchExpressions: [{key: city, operator: In, values: [bandung]}]
        - matchExpressions: [{key: city, operator: In, values: [surabaya]}]
        - matchExpressions: [{key: city, operator: In, values: [jakarta]}]
          maxUpdate: 0 # none by itself
  template:
    metadata:
      name: "{{.part}}-{{.city}}"
      labels: {city: "{{.city}}", part: "{{.part}}"}
    spec:
      project: default
      destination: {server: "{{.server}}", namespace: "{{.namespace}}"}
      sources:
        - repoURL: https://placeholder.example.org/siaga.git # yours, with your overlays
          targetRevision: main
          path: "{{.path}}/{{.city}}"
        - repoURL: https://placeholder.example.org/siaga.git
          targetRevision: main
          path: config/gitops/release-gate
      syncPolicy:
        syncOptions: [ServerSideApply=true, CreateNamespace=true, RespectIgnoreDifferences=true]
      ignoreDifferences: # Siaga's own doing
        - group: siaga.dev
          kind: FailoverPolicy
          jsonPointers: [/metadata/finalizers]
        - group: pgv2.percona.com # where Percona's operator or Crunchy's made the database: the primary moves by these
          kind: PerconaPGCluster
          jsonPointers: [/spec/standby, /spec/patroni/dynamicConfiguration/standby_cluster]
        - group: postgres-operator.crunchydata.com
          kind: PostgresCluster
          jsonPointers: [/spec/standby, /spec/patroni/dynamicConfiguration/standby_cluster]
        - group: postgresql.cnpg.io # where CloudNativePG runs the database
          kind: Cluster
          jsonPointers: [/spec/replica, /spec/bootstrap, /spec/postgresql/synchronous, /spec/postgresql/parameters/siaga.disconnected, /spec/postgresql/parameters/archive_mode]
