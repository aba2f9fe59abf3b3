# Argo Rollouts gives a new image to more and more users, and takes it back by itself once Siaga has shown that it fails more often: siaga_slo_canary_healthy is
# 0 then, 1 while it does well, and not a number while too few requests prove anything. It needs the ServiceSLO of canary.yaml.
apiVersion: argoproj.io/v1alpha1
kind: AnalysisTemplate
metadata: {name: siaga-canary, namespace: orders}
spec:
  args: [{name: slo}]
  metrics:
    - name: worse-than-the-others
      interval: 1m
      failureCondition: result[0] == 0
      provider:
        prometheus:
          address: http://prometheus.monitoring.svc:9090
          query: min(siaga_slo_canary_healthy{namespace="orders",slo="{{args.slo}}"})
---
apiVersion: argoproj.io/v1alpha1
kind: Rollout
metadata: {name: api, namespace: orders}
spec:
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/name: api, app.kubernetes.io/component: main}
  workloadRef: {apiVersion: apps/v1, kind: Deployment, name: api-main, scaleDown: onsuccess}
  strategy:
    canary:
      canaryMetadata: {labels: {role: canary}}
      stableMetadata: {labels: {role: stable}}
      analysis:
        templates: [{templateName: siaga-canary}]
        args: [{name: slo, value: api-canary}]
        startingStep: 1
      steps:
        - pause: {duration: 6m} # Siaga keeps its verdict of the previous canary for five minutes after that one's last request
        - setWeight: 10
        - pause: {duration: 15m}
        - setWeight: 50
        - pause: {duration: 15m}
