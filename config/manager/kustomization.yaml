apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: siaga-system
resources: [namespace.yaml, priority-class.yaml, deployment.yaml, service.yaml, disruption-budget.yaml, network-policy.yaml]
