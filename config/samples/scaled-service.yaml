# A service with room for the users of a lost city, and Bandung's CityCluster in place of the one in estate.yaml. In Argo CD's Application:
#   ignoreDifferences: [{group: autoscaling, kind: HorizontalPodAutoscaler, jsonPointers: [/spec/minReplicas]}]
#   syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}
# In Flux's Kustomization:
#   ignore: [{target: {group: autoscaling, kind: HorizontalPodAutoscaler}, paths: [/spec/minReplicas]}]
apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: bandung, namespace: orders}
spec:
  patroni: {scope: orders-db, credentialsSecret: orders-db-rest}
  streaming: {host: 10.20.254.10, slot: siaga_bandung}
  nearest: [jakarta, surabaya]
  services:
    - name: api
      main: {matchLabels: {app.kubernetes.io/name: api}, port: 8080}
      check: {path: /healthz}
      scale: {name: api, requestsPerReplica: 500}
  gateway: {address: 10.20.254.20}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: api, namespace: orders}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: api}
  minReplicas: 2 # Siaga raises it before users come, and sets it back after they left
  maxReplicas: 12 # as many as the Nodes have room for
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}
