# The fast profile for Patroni's side (docs/failover-time.md). Add it to the city's kustomization: components: [../fast]
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
  - name: patroni
    behavior: merge
    files: [16-fast.yml]
