# Zalando's operator as its own manifests install it. It syncs each cluster up to six times a minute, not every half
# hour, so that whatever it undoes is seen.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: ["{{manifests}}"]
patches:
  - target: {kind: ConfigMap, name: postgres-operator}
    patch: |
      - {op: replace, path: /data/resync_period, value: 10s}
      - {op: replace, path: /data/repair_period, value: 10s}
      - {op: replace, path: /data/pod_terminate_grace_period, value: 20s}
