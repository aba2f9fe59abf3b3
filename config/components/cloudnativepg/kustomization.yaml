# For cities that run CloudNativePG: its admission policy, and the rights that Siaga needs for it (docs/cloudnativepg.md).
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [admission.yaml, rbac.yaml]
