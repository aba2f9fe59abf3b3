# The value of the annotation cnpg.io/podPatch. The sidecar is an init container, so that it runs until PostgreSQL has ended.
- {op: add, path: /spec/shareProcessNamespace, value: true}
- {op: add, path: /spec/volumes/-, value: {name: fence, configMap: {name: fence}}}
- op: add
  path: /spec/initContainers/-
  value:
    name: fence
    image: lab.invalid/postgresql:{{postgres}}
    restartPolicy: Always
    command: [python3, -u, /opt/fence/sidecar.py]
    env:
      - {name: CLUSTER, valueFrom: {fieldRef: {fieldPath: "metadata.labels['cnpg.io/cluster']"}}}
      - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
    volumeMounts:
      - {name: fence, mountPath: /opt/fence}
      - {name: pgdata, mountPath: /var/lib/postgresql/data, readOnly: true}
      - {name: kube-api-access, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
