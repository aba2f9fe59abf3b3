# The city's archive of the write-ahead log, one for all members: 14-archive.yml says what for. It needs a storage class
# whose volumes several Nodes can write to, such as NFS, CephFS or EFS; members wait for it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: orders-archive}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 500Gi}}
