  # More fields of policy.yaml, so that a fault takes less time to test.
  rto: 1m
  rpo: 10s
  onRpoBreach: Hold
  lease: {duration: 8s, renewEvery: 2s, margin: 2s}
  databaseDownAfter: 30s
  servicesDownAfter: 10s
  servicesBackAfter: 5s
  coolDown: 1m
