apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders}
spec:
  cities: [jakarta, bandung, surabaya]
  preferredPrimary: jakarta
  lease: {duration: 9s, renewEvery: 2s, margin: 2s}
  cloudNativePG: {retryTimeout: 5s}
