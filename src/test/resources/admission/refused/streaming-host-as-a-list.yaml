# expect: one address, no list
apiVersion: siaga.dev/v1alpha1
kind: CityCluster
metadata: {name: bandung}
spec: {patroni: {scope: orders-db}, streaming: {host: "10.20.0.11,10.20.0.12"}}
