# The fencing agent (docs/agent.md), as kubectl siaga init --cluster-patch writes it. Name your own image of Siaga in the
# city's kustomization: images: [{name: ghcr.io/siaga-dev/siaga, newName: REGISTRY/siaga, newTag: VERSION}]
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: orders-db}
spec:
  template:
    spec:
      initContainers:
        - name: siaga-agent
          image: ghcr.io/siaga-dev/siaga
          imagePullPolicy: IfNotPresent
          restartPolicy: Always
          args: [agent, --patroni-lock=endpoints, --scope-label=cluster-name]
          env:
            - name: CLUSTER_NAME
              valueFrom: {fieldRef: {apiVersion: v1, fieldPath: "metadata.labels['cluster-name']"}}
            - name: POD_NAME
              valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}
            - name: POD_UID
              valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.uid}}
            - {name: OPERATOR_NAMESPACE, value: siaga-system}
          startupProbe:
            httpGet: {path: /liveness, port: 8018}
            periodSeconds: 1
            failureThreshold: 120
          livenessProbe:
            httpGet: {path: /liveness, port: 8018}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
            terminationGracePeriodSeconds: 1
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 256Mi}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: siaga-agent, mountPath: /var/run/siaga-fence}
      containers:
        - name: patroni
          env:
            - {name: PATRONI_POSTGRESQL_BIN_POSTGRES, value: /usr/local/sbin/postgres}
            - {name: PATRONI_POSTGRESQL_BIN_PG_CTL, value: /usr/local/sbin/pg_ctl}
            - {name: PATRONI_POSTGRESQL_BIN_PG_REWIND, value: /usr/local/sbin/guard-rewind.sh}
          volumeMounts:
            - {name: siaga-agent, mountPath: /usr/local/sbin, subPath: siaga}
      volumes:
        - name: siaga-agent
          emptyDir: {medium: Memory, sizeLimit: 1Mi}
