# The fencing agent for every StatefulSet of the estate (docs/split-brain.md). Add it to the city's kustomization, and
# name your own image of Siaga there:
#   components: [../agent]
#   images: [{name: ghcr.io/siaga-dev/siaga, newName: REGISTRY/siaga, newTag: VERSION}]
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: StatefulSet}
    path: agent.yaml
