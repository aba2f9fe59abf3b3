apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders}
spec:
  cities: [jakarta, bandung]
  witness: surabaya
  preferredPrimary: jakarta
