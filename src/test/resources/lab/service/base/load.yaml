# The city's customers.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: load
  namespace: orders
  labels: {app.kubernetes.io/name: load}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: load}
  template:
    metadata:
      labels: {app.kubernetes.io/name: load}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: load
          image: ghcr.io/siaga-dev/lab-load:lab
          env:
            - {name: TARGET, value: "http://api-main/orders"}
            - {name: RATE, value: "20"}
          resources:
            requests: {cpu: 20m, memory: 64Mi}
