# The same with Flux, in a cluster of its own that holds a kubeconfig for each city: Bandung, then Surabaya, then Jakarta, which stays suspended until somebody
# has looked at the other two: flux resume kustomization orders-jakarta. Each rollout waits for the release gate of its city, a Job that fails while a service level
# there allows no release. What gets into the branch that is followed has passed config/gitops/check: anti-affinity, budgets, probes, resources, restricted Pods, and
# images that were scanned. spec.ignore needs kustomize-controller 1.9. Keep the ignored fields in Git: docs/gitops.md says why.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: siaga, namespace: flux-system}
spec:
  interval: 1m
  url: https://placeholder.example.org/siaga.git # yours, with your overlays
  ref: {branch: main}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: release-gate-bandung, namespace: flux-system}
spec:
  interval: 10m
  timeout: 35m
  sourceRef: {kind: GitRepository, name: siaga}
  path: config/gitops/release-gate
  prune: true
  wait: true # for the Job's end
  kubeConfig: {secretRef: {name: bandung}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: siaga-bandung, namespace: flux-system}
spec:
  dependsOn: [{name: release-gate-bandung}]
  interval: 10m
  timeout: 10m
  sourceRef: {kind: GitRepository, name: siaga}
  path: config/overlays/bandung
  prune: false # its Namespace holds the city's member of the quorum
  wait: true
  kubeConfig: {secretRef: {name: bandung}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: orders-bandung, namespace: flux-system}
spec:
  dependsOn: [{name: siaga-bandung}]
  interval: 10m
  timeout: 30m
  sourceRef: {kind: GitRepository, name: siaga}
  path: config/samples/complete/bandung
  prune: false # neither a database nor its fence is deleted because a file was
  healthCheckExprs: # by Ready, Flux would wait for the other cities, and these wait for this one
    - apiVersion: siaga.dev/v1alpha1
      kind: FailoverPolicy
      current: status.conditions.exists(c, c.type == 'Valid' && c.status == 'True')
  ignore: # Siaga moves the primary by these fields
    - target: {group: postgresql.cnpg.io, kind: Cluster}
      paths: [/spec/replica, /spec/bootstrap, /spec/postgresql/synchronous, /spec/postgresql/parameters/siaga.disconnected, /spec/postgresql/parameters/archive_mode]
    - target: {group: pgv2.percona.com, kind: PerconaPGCluster}
      paths: [/spec/standby, /spec/patroni/dynamicConfiguration/standby_cluster]
    - target: {group: postgres-operator.crunchydata.com, kind: PostgresCluster}
      paths: [/spec/standby, /spec/patroni/dynamicConfiguration/standby_cluster]
  wait: true
  kubeConfig: {secretRef: {name: bandung}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: release-gate-surabaya, namespace: flux-system}
spec:
  dependsOn: [{name: orders-bandung}]
  interval: 10m
  timeout: 35m
  sourceRef: {kind: GitRepository, name: siaga}
  path: config/gitops/release-gate
  prune: true
  wait: true # for the Job's end
  kubeConfig: {secretRef: {name: surabaya}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: siaga-surabaya, namespace: flux-system}
spec:
  dependsOn: [{name: release-gate-surabaya}]
  interval: 10m
  timeout: 10m
  sourceRef: {kind: GitRepository, name: siaga}
  path: config/overlays/surabaya
  prune: false # its Namespace holds the city's member of the quorum
  wait: true
  kubeConfig: {secretRef: {name: surabaya}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: orders-surabaya, namespace: flux-system}
spec:
  dependsOn: [{name: siaga-surabaya}]
  interval: 10m
  timeout: 30m
  sourceRef: {kind: GitRepository, name: siaga}
  path: config/samples/complete/surabaya
  prune: false # neither a database nor its fence is deleted because a file was
  healthCheckExprs: # by Ready, Flux would wait for the other cities, and these wait for this one
    - apiVersion: siaga.dev/v1alpha1
      kind: FailoverPolicy
      current: status.conditions.exists(c, c.type == 'Valid' && c.status == 'True')
  ignore: # Siaga moves the primary by these fields
    - target: {group: postgresql.cnpg.io, kind: Cluster}
      paths: [/spec/replica, /spec/bootstrap, /spec/postgresql/synchronous, /spec/postgresql/parameters/siaga.disconnected, /spec/postgresql/parameters/archive_mode]
    - target: {group: pgv2.percona.com, kind: PerconaPGCluster}
      paths: [/spec/standby, /spec/patroni/dynamicConfiguration/standby_cluster]
    - target: {group: postgres-operator.crunchydata.com, kind: PostgresCluster}
      paths: [/spec/standby, /spec/patroni/dynamicConfiguration/standby_cluster]
  wait: true
  kubeConfig: {secretRef: {name: surabaya}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: release-gate-jakarta, namespace: flux-system}
spec:
  suspend: true # until somebody has looked at the other cities
  dependsOn: [{name: orders-surabaya}]
  interval: 10m
  timeout: 35m
  sourceRef: {kind: GitRepository, name: siaga}
  path: config/gitops/release-gate
  prune: true
  wait: true # for the Job's end
  kubeConfig: {secretRef: {name: jakarta}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: siaga-jakarta, namespace: flux-system}
spec:
  suspend: true # until somebody has looked at the other cities
  dependsOn: [{name: release-gate-jakarta}]
  interval: 10m
  timeout: 10m
  sourceRef: {kind: GitRepository, name: siaga}
  path: config/overlays/jakarta
  prune: false # its Namespace holds the city's member of the quorum
  wait: true
  kubeConfig: {secretRef: {name: jakarta}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: orders-jakarta, namespace: flux-system}
spec:
  suspend: true # until somebody has looked at the other cities
  dependsOn: [{name: siaga-jakarta}]
  interval: 10m
  timeout: 30m
  sourceRef: {kind: GitRepository, name: siaga}
  path: config/samples/complete/jakarta
  prune: false # neither a database nor its fence is deleted because a file was
  healthCheckExprs: # by Ready, Flux would wait for the other cities, and these wait for this one
    - apiVersion: siaga.dev/v1alpha1
      kind: FailoverPolicy
      current: status.conditions.exists(c, c.type == 'Valid' && c.status == 'True')
  ignore: # Siaga moves the primary by these fields
    - target: {group: postgresql.cnpg.io, kind: Cluster}
      paths: [/spec/replica, /spec/bootstrap, /spec/postgresql/synchronous, /spec/postgresql/parameters/siaga.disconnected, /spec/postgresql/parameters/archive_mode]
    - target: {group: pgv2.percona.com, kind: PerconaPGCluster}
      paths: [/spec/standby, /spec/patroni/dynamicConfiguration/standby_cluster]
    - target: {group: postgres-operator.crunchydata.com, kind: PostgresCluster}
      paths: [/spec/standby, /spec/patroni/dynamicConfiguration/standby_cluster]
  wait: true
  kubeConfig: {secretRef: {name: jakarta}}
