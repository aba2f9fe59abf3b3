# expect: an odd number of cities, unless there is a witness
apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders}
spec:
  cities: [jakarta, bandung, surabaya, medan]
  preferredPrimary: jakarta
