# The estate of the lab, applied alike in all its cities together with a CityCluster for each. It has only the required fields.
apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders, namespace: orders}
spec:
  cities: [{{cities}}]
  preferredPrimary: {{first}}
