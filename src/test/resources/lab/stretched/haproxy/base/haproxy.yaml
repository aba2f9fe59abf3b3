apiVersion: apps/v1
kind: Deployment
metadata: {name: haproxy}
spec:
  selector:
    matchLabels: {app: haproxy}
  template:
    metadata:
      labels: {app: haproxy}
    spec:
      containers:
        - name: haproxy
          image: lab.invalid/haproxy:lab
          volumeMounts: [{name: settings, mountPath: /etc/haproxy}]
      volumes: [{name: settings, configMap: {name: haproxy}}]
---
apiVersion: v1
kind: Service
metadata: {name: orders-rw}
spec:
  selector: {app: haproxy}
  ports: [{port: 5432}]
