# The service, twice: the main one that customers use, and a backup that stands by.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api-main
  namespace: orders
  labels: {app.kubernetes.io/name: api, app.kubernetes.io/component: main}
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: api, app.kubernetes.io/component: main}
  template:
    metadata:
      labels: {app.kubernetes.io/name: api, app.kubernetes.io/component: main}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: api
          image: ghcr.io/siaga-dev/lab-api:lab
          ports:
            - {name: http, containerPort: 8080}
          envFrom:
            - configMapRef: {name: city}
          env:
            - name: COMPONENT
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['app.kubernetes.io/component']"}}
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 1
            failureThreshold: 2
          resources:
            requests: {cpu: 20m, memory: 64Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: api-main
  namespace: orders
  labels: {app.kubernetes.io/name: api, app.kubernetes.io/component: main}
spec:
  selector: {app.kubernetes.io/name: api, app.kubernetes.io/component: main}
  ports: [{name: http, port: 80, targetPort: http}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api-backup
  namespace: orders
  labels: {app.kubernetes.io/name: api, app.kubernetes.io/component: backup}
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: api, app.kubernetes.io/component: backup}
  template:
    metadata:
      labels: {app.kubernetes.io/name: api, app.kubernetes.io/component: backup}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: api
          image: ghcr.io/siaga-dev/lab-api:lab
          ports:
            - {name: http, containerPort: 8080}
          envFrom:
            - configMapRef: {name: city}
          env:
            - name: COMPONENT
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['app.kubernetes.io/component']"}}
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 1
            failureThreshold: 2
          resources:
            requests: {cpu: 20m, memory: 64Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: api-backup
  namespace: orders
  labels: {app.kubernetes.io/name: api, app.kubernetes.io/component: backup}
spec:
  selector: {app.kubernetes.io/name: api, app.kubernetes.io/component: backup}
  ports: [{name: http, port: 80, targetPort: http}]
---
# The gateway, where other cities send their users. Where it leads Siaga says.
apiVersion: v1
kind: Service
metadata: {name: orders-api-local, namespace: orders}
spec:
  type: LoadBalancer
  loadBalancerIP: set-by-the-overlay
  ports: [{name: service, port: 80}]
