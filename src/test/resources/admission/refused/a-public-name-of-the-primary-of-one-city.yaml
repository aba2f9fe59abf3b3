# expect: only the primary city may publish where writes go
apiVersion: siaga.dev/v1alpha1
kind: FailoverPolicy
metadata: {name: orders}
spec:
  cities: [jakarta, bandung, surabaya]
  preferredPrimary: jakarta
  publicNames:
    names:
      - {host: db.jakarta.example.org, to: Primary, city: jakarta}
