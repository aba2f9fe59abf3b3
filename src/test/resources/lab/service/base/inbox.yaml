# Stands where pages, chat messages, events and mail of the city end.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: inbox
  namespace: monitoring
  labels: {app.kubernetes.io/name: inbox}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: inbox}
  template:
    metadata:
      labels: {app.kubernetes.io/name: inbox}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: inbox
          image: ghcr.io/siaga-dev/lab-inbox:lab
          ports:
            - {name: http, containerPort: 8080}
            - {name: smtp, containerPort: 2525}
          readinessProbe:
            tcpSocket: {port: smtp}
            periodSeconds: 1
          resources:
            requests: {cpu: 20m, memory: 64Mi}
---
apiVersion: v1
kind: Service
metadata: {name: inbox, namespace: monitoring}
spec:
  selector: {app.kubernetes.io/name: inbox}
  ports:
    - {name: http, port: 8080, targetPort: http}
    - {name: smtp, port: 25, targetPort: smtp}
