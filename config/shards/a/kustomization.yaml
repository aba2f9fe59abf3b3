# A further operator Deployment, for the namespaces with the label siaga.dev/shard=a (docs/sizing.md#shards).
# Add it to the resources of the city's overlay. For another shard, copy this folder and replace the name in three places.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../manager]
nameSuffix: -shard-a
labels:
  - pairs: {app.kubernetes.io/component: shard-a}
    includeSelectors: true
  - pairs: {app.kubernetes.io/name: siaga, app.kubernetes.io/part-of: siaga}
patches:
  - patch: '{$patch: delete, apiVersion: v1, kind: Namespace, metadata: {name: siaga-system}}'
  - patch: '{$patch: delete, apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: siaga}}'
  - target: {kind: Deployment}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: SIAGA_SHARD, value: a}}
