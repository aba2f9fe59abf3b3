# What is promised of the service api, applied alike in all three cities: each asks its own Prometheus.
apiVersion: siaga.dev/v1alpha1
kind: ServiceSLO
metadata: {name: api-availability, namespace: orders}
spec:
  service: api
  objective: 99.95 # 21.6 minutes in 30 days
  indicator:
    probe: {selector: 'up{job="api"}'} # or probe_success of a blackbox exporter
  prometheus: {urls: ["http://prometheus.monitoring.svc:9090"]}
---
apiVersion: siaga.dev/v1alpha1
kind: ServiceSLO
metadata: {name: api-success, namespace: orders}
spec:
  service: api
  objective: 99.6
  indicator:
    ratio:
      bad: 'http_requests_total{job="api",code=~"5.."}'
      total: 'http_requests_total{job="api"}'
  canary: {label: role, value: canary} # CanaryHealthy compares these requests with all others: config/gitops/canary
  recording: PrometheusRule # where the Prometheus Operator is: long windows are recorded instead of counted anew
  recordingLabels: {release: kube-prometheus-stack} # what the ruleSelector of your Prometheus looks for
  prometheus: {urls: ["http://prometheus.monitoring.svc:9090"]}
---
apiVersion: siaga.dev/v1alpha1
kind: ServiceSLO
metadata: {name: api-latency, namespace: orders}
spec:
  service: api
  objective: 95 # p95 < 300 ms
  indicator:
    latency:
      histogram: http_request_duration_seconds
      matchers: 'job="api"'
      threshold: 300ms # must be one of the histogram's boundaries
  prometheus: {urls: ["http://prometheus.monitoring.svc:9090"]}
---
# One budget over all cities of the namespace's FailoverPolicy: their counts are summed before they are divided, every city shows the
# same figures, and one Incident is opened.
apiVersion: siaga.dev/v1alpha1
kind: ServiceSLO
metadata: {name: api-success-everywhere, namespace: orders}
spec:
  service: api
  scope: Global
  objective: 99.6
  indicator:
    ratio:
      bad: 'http_requests_total{job="api",code=~"5.."}'
      total: 'http_requests_total{job="api"}'
  prometheus: {urls: ["http://prometheus.monitoring.svc:9090"]} # each city's own
---
# The peak is 3000 requests a second; with half of it as headroom the line is drawn at 4500.
apiVersion: siaga.dev/v1alpha1
kind: ServiceSLO
metadata: {name: api-capacity, namespace: orders}
spec:
  service: api
  indicator:
    saturation:
      gauge: 'sum(rate(http_requests_total{job="api"}[5m]))'
      limit: 4500
      levels:
        - {name: line, severity: SEV2, ratio: 1}
        - {name: headroom, severity: SEV4, ratio: 0.67} # the usual peak
        - {name: soon, severity: SEV3, reachedWithin: 1h}
  prometheus: {urls: ["http://prometheus.monitoring.svc:9090"]}
---
# Two queries of your own, where one selector isn't enough. Siaga puts the length of each window for {{.window}}.
apiVersion: siaga.dev/v1alpha1
kind: ServiceSLO
metadata: {name: api-answers, namespace: orders}
spec:
  service: api
  objective: 99.5
  indicator:
    queries:
      bad: |
        (sum(increase(http_requests_total{job="api",code=~"5.."}[{{.window}}])) or vector(0))
        + (sum(increase(http_request_timeouts_total{job="api"}[{{.window}}])) or vector(0))
      total: 'sum(increase(http_requests_total{job="api"}[{{.window}}]))'
  prometheus: {urls: ["http://prometheus.monitoring.svc:9090"]}
