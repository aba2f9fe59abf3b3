# expect: witness is only for an even number of cities
apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders}
spec:
  cities: [jakarta, bandung, surabaya]
  witness: medan
  preferredPrimary: jakarta
