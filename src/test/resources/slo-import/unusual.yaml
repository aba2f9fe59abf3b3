# Each of these would give a manifest that the API server refuses, unless the import notices it.
version: prometheus/v1
service: Shop API
slos:
  - name: two_counters
    objective: 99.9
    sli:
      events:
        error_query: sum(rate(failed_total[{{ .window }}])) + sum(rate(late_total[{{ .window }}]))
        total_query: sum(rate(all_total[{{ .window }}]))
  - name: ratio
    objective: 99
    sli:
      raw:
        error_ratio_query: 1 - avg_over_time(up[{{.window}}])
---
apiVersion: pyrra.dev/v1alpha1
metadata: {name: zero, labels: {team: Payments & Billing, "a b": c}}
spec:
  target: "99"
  window: 4w
  indicator:
    latency: {success: {metric: 'took_seconds_bucket{le="0"}'}, total: {metric: took_seconds_count}}
---
apiVersion: pyrra.dev/v1alpha1
metadata: {name: short}
spec: {target: "99", window: 30m, indicator: {bool_gauge: {metric: up}}}
---
apiVersion: pyrra.dev/v1alpha1
metadata: {name: 订单}
spec: {target: "99", window: 4w, indicator: {bool_gauge: {metric: up}}}
---
apiVersion: pyrra.dev/v1alpha1
metadata: {name: a-name-of-sixty-three-characters-leaves-no-room-for-a-suffix-xy}
spec: {target: "50", window: 1h, indicator: {bool_gauge: {metric: up}}}
