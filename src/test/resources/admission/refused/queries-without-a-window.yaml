# expect: indicator.queries.bad must contain {{.window}}
apiVersion: siaga.dev/v1alpha1
kind: ServiceSLO
metadata: {name: api}
spec:
  service: api
  objective: 99.9
  indicator: {queries: {bad: "increase(bad_total[5m])", total: "increase(all_total[5m])"}}
  prometheus: {urls: ["http://prometheus:9090"]}
