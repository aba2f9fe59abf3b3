# Percona's operator as its own manifests install it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: orders
resources: [crd.yaml, rbac.yaml, operator.yaml]
patches:
  - target: {kind: Deployment}
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: percona-postgresql-operator}
      spec:
        template:
          spec:
            containers:
              - name: operator
                imagePullPolicy: IfNotPresent
                env:
                  - {name: DISABLE_TELEMETRY, value: "true"}
                  - {name: LOG_LEVEL, value: DEBUG} # only then it tells each write of Patroni's configuration
