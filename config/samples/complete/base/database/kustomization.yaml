# The Patroni cluster of one city, without what surrounds it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: orders
resources: [namespace.yaml, storage.yaml, credentials.yaml, patroni.yaml, members, ../../../../guards]
configMapGenerator:
  - name: patroni
    files: [10-estate.yml]
