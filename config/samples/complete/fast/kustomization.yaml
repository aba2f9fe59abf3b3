# The fast profile for Patroni's side (docs/failover-time.md). Add it to the city's kustomization: components: [../fast]
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
  - name: patroni
    behavior: merge
    files: [16-fast.yml]
patches:
  # A frozen member must end within the fence grace of 11 s. This probe needs 1 + 2 x 2 + 2 + 1 + 2 = 10 s.
  - target: {kind: StatefulSet, name: orders-db}
    patch: |
      - {op: replace, path: /spec/template/spec/containers/0/livenessProbe/periodSeconds, value: 1}
      - {op: replace, path: /spec/template/spec/containers/0/livenessProbe/timeoutSeconds, value: 2}
