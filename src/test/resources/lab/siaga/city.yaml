# The operator of one city of the lab: the manifests that users install, with the lab's quorum. The lab fills in what stands in double braces, and
# itself writes the Secrets siaga-quorum and siaga-quorum-user.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: siaga-system
resources: ["{{here}}/{{base}}"]
images: [{name: ghcr.io/siaga-dev/siaga, newTag: "{{tag}}"}]
replicas: [{name: siaga, count: {{replicas}}}]
configMapGenerator:
  - name: siaga-city
    literals:
      - SIAGA_CITY={{city}}
      - SIAGA_QUORUM_ENDPOINTS={{quorum}}
      - SIAGA_INCIDENT_QUORUM_LOST_AFTER=20S # not a minute: scenarios lose the quorum for less
      - SIAGA_INCIDENT_SITUATION_AFTER=10S # not a minute: scenarios last no longer
      - SIAGA_INCIDENT_CROWDED_AFTER=20S # not ten minutes: a scenario waits for it
      - SIAGA_ROOM_STEP=2S # not a minute: the same{{settings}}
