# The sample's PgBouncer, with the lab's password. The lab fills in what stands in double braces.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: "{{namespace}}"
resources: ["{{here}}/../../../../../config/samples/complete/base/pooler"]
patches:
  - target: {kind: Secret, name: orders-pooler-users}
    patch: |
      - {op: replace, path: /stringData/userlist.txt, value: "\"app\" \"app\"\n\"siaga\" \"replace-me\"\n"}
