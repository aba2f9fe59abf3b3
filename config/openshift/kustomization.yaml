# For OpenShift: add this component to the quorum's kustomization and to the sample's.
# OpenShift chooses a Pod's user and groups itself, and refuses fixed ones.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: StatefulSet}
    patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: any}
      spec: {template: {spec: {securityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}}}}
  - target: {kind: Deployment}
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: any}
      spec: {template: {spec: {securityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}}}}
  - target: {kind: Job}
    patch: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: any}
      spec: {template: {spec: {securityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}}}}
  - target: {kind: CronJob}
    patch: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: any}
      spec: {jobTemplate: {spec: {template: {spec: {securityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}}}}}}
  # Patroni needs this to write its Pod's address into its leader lock.
  - target: {kind: Role, name: orders-db}
    patch: |
      - {op: add, path: /rules/-, value: {apiGroups: [""], resources: [endpoints/restricted], verbs: [create]}}
