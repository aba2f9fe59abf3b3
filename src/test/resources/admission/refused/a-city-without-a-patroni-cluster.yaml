# expect: set exactly one of patroni and cloudNativePG
apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: jakarta}
spec:
  streaming: {host: 10.10.254.10}
