# A service whose template doesn't keep its instances apart: where they are is up to the scheduler's taste and to room.
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-main, namespace: orders}
spec:
  replicas: 3
  selector:
    matchLabels: {app: shop, kind: main}
  template:
    metadata:
      labels: {app: shop, kind: main}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: shop
          image: ghcr.io/siaga-dev/lab-api:lab
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 1
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-backup, namespace: orders}
spec:
  replicas: 1
  selector:
    matchLabels: {app: shop, kind: backup}
  template:
    metadata:
      labels: {app: shop, kind: backup}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: shop
          image: ghcr.io/siaga-dev/lab-api:lab
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 1
