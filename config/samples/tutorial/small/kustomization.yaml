# The complete sample's Patroni, small enough to try things on: little memory, small disks of the default StorageClass.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: StatefulSet, name: orders-db}
    patch: |
      - {op: replace, path: /spec/template/spec/containers/0/resources, value: {requests: {cpu: 100m, memory: 256Mi}}}
      - {op: remove, path: /spec/volumeClaimTemplates/0/spec/storageClassName}
      - {op: replace, path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage, value: 1Gi}
  - patch: |
      {$patch: delete, apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ssd-retain}}
configMapGenerator:
  - name: patroni
    behavior: merge
    files: [14-archive.yml, 15-small.yml]
