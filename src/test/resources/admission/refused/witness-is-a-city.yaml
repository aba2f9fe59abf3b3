# expect: witness must not be one of cities
apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders}
spec:
  cities: [jakarta, bandung]
  witness: bandung
  preferredPrimary: jakarta
