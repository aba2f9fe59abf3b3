---
apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: {{city}}, namespace: orders}
spec:
  {{database}}
  streaming: {host: 10.{{number}}.254.10, readHost: 10.{{number}}.254.11{{slot}}}
  nearest: [{{nearest}}]
{{services}}