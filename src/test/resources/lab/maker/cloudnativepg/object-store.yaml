# The object store of docs/backups-cloudnativepg.md, at the lab's address.
apiVersion: v1
kind: Secret
metadata: {name: orders-backups, namespace: orders}
stringData: {key: {{key}}, secret: {{secret}}}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {name: orders-backups, namespace: orders}
spec:
  retentionPolicy: 7d
  configuration:
    destinationPath: s3://orders-backups/
    endpointURL: {{url}}
    s3Credentials:
      accessKeyId: {name: orders-backups, key: key}
      secretAccessKey: {name: orders-backups, key: secret}
    wal: {compression: gzip}
    data: {immediateCheckpoint: true}
