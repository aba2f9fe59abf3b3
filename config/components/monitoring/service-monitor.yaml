apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: siaga, namespace: siaga-system}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: siaga} # the Services of all shards
  namespaceSelector: {matchNames: [siaga-system]}
  endpoints:
    - port: http
      path: /q/metrics
      interval: 15s
      honorLabels: true # namespace is the estate's, not the operator's
