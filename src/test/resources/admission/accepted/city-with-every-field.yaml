apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: jakarta}
spec:
  patroni: {scope: orders-db, scopeLabel: cluster-name, port: 8008, scheme: https, credentialsSecret: orders-db-rest, caSecret: orders-db-ca, postgresSecret: orders-db-siaga, dataClaims: [data, wal]}
  streaming: {host: db.jakarta.example, port: 5433, readHost: 10.10.254.11, slot: siaga_jakarta, linkMegabitsPerSecond: 50}
  nearest: [bandung, surabaya]
  gateway: {address: "fd00:10::20"}
  services:
    - name: api
      port: 80
      gatewayPort: 8443
      main: {matchLabels: {app.kubernetes.io/name: api, app.kubernetes.io/component: main}, port: 8080}
      backup: {matchLabels: {app.kubernetes.io/name: api, app.kubernetes.io/component: backup}, port: 8081}
      check: {path: "/healthz?deep=1&as=%41", status: 204, within: 300ms, every: 500ms, failures: 3}
      scale: {kind: Rollout, apiVersion: argoproj.io/v1alpha1, name: api, requestsPerReplica: 500, maxReplicas: 12}
    - name: local
      main: {matchLabels: {app: other}, port: 9000}
      check: {}
      scale: {name: other, requestsPerReplica: 100}
  capacity:
    peakRequestsPerSecond: 3000
    headroomPercent: 50
    query: sum(rate(http_requests_total[1m]))
    p95Query: histogram_quantile(0.95, sum by (le) (rate(http_request_duration_seconds_bucket[5m])))
    latencyBound: 300ms
    usualQuery: avg_over_time(sum(rate(http_requests_total[5m]))[7d:1h])
    spikePercent: 150
    prometheus: {urls: ["http://prometheus.monitoring:9090"]}
  backups:
    maxAge: 26h
    metric: {query: max(backup_last_success_timestamp_seconds), prometheus: {urls: ["http://prometheus.monitoring:9090"]}}
    wal: {maxAge: 15m, query: max(wal_archived_timestamp_seconds), prometheus: {urls: ["http://prometheus.monitoring:9090"]}}
  reporting:
    memberLabels: {purpose: reports}
  publicAddresses: {primary: [203.0.113.10, "2001:db8::10"], readers: [203.0.113.12], gateway: [lb.jakarta.example.net]}
