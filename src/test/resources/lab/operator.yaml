# Stands where the operator stands, to prove the faults that hit an operator alone.
apiVersion: v1
kind: Namespace
metadata: {name: siaga-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: siaga, namespace: siaga-system}
spec:
  replicas: 2
  selector: {matchLabels: {app: siaga}}
  template:
    metadata: {labels: {app: siaga}}
    spec:
      containers:
      - {name: siaga, image: "lab.invalid/web:lab"}
