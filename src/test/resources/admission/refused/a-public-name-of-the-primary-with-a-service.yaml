# expect: service says which service a name resolves to
apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders}
spec:
  cities: [jakarta, bandung, surabaya]
  preferredPrimary: jakarta
  publicNames:
    names:
      - {host: db.example.org, to: Primary, service: api}
