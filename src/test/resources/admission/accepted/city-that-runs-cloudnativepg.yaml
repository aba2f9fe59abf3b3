apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: jakarta}
spec:
  cloudNativePG: {cluster: orders-db}
  streaming: {host: 10.10.254.10}
