apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders}
spec:
  cities: [jakarta, bandung, surabaya]
  preferredPrimary: jakarta
  rto: 3m
  rpo: 10s
  rpoBytes: 16777216
  onRpoBreach: Promote
  lease: {duration: 8s, renewEvery: 2s, margin: 2s}
  patroni: {ttl: 20s, loopWait: 2s, retryTimeout: 3s}
  fence: {watchdogRequired: true, stopMargin: 2s, alwaysWait: true}
  discard: Ask
  databaseDownAfter: 1m30s
  servicesDownAfter: 24h
  servicesBackAfter: 1s
  onServicesDown: MovePrimary
  placement: {topologyKey: topology.kubernetes.io/zone, minAvailable: 2, repair: Report}
  paused: true
  switchover: {to: bandung, id: "2026-11-20"}
  publicNames:
    ttl: 30s
    names:
      - {host: api.jakarta.example.org, to: Service, service: api, city: jakarta}
