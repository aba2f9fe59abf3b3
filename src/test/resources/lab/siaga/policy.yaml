# The estate of the lab, applied alike in all its cities together with a CityCluster for each: the sample in config/samples with the lab's short times.
apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders, namespace: orders}
spec:
  cities: [{{cities}}]
  preferredPrimary: {{first}}
  rto: 1m
  rpo: 10s
  onRpoBreach: Hold
  discard: {{discard}}
  lease: {duration: 8s, renewEvery: 2s, margin: 2s}
  {{timing}}
  databaseDownAfter: 30s
  servicesDownAfter: 10s
  servicesBackAfter: 5s
  coolDown: 1m
