# A snapshot every hour, of this city's member; two days are kept. docs/quorum.md says how to go back to one, and when not to.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: siaga-quorum-snapshots}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 20Gi}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: siaga-quorum-snapshot}
spec:
  schedule: "7 * * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 600
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 900
      template:
        metadata:
          labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/component: quorum-job}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            runAsGroup: 65532
            fsGroup: 65532
            seccompProfile: {type: RuntimeDefault}
          initContainers:
            - name: shell # etcd's image has none
              image: docker.io/library/busybox:1.37.0-musl@sha256:fc6dddc4c44b1bfe37f41cae8e67d1693828e8f42a91862816d7953e2c9d3f23
              command: [cp, /bin/busybox, /shell/busybox]
              resources:
                requests: {cpu: 10m, memory: 16Mi}
                limits: {memory: 64Mi}
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              volumeMounts:
                - {name: shell, mountPath: /shell}
          containers:
            - name: snapshot
              image: gcr.io/etcd-development/etcd:v3.6.16@sha256:b29d816b546a1966fe7034a33b34e231fa98c47ce4d2883f70b0555020b22132
              # busybox finds its other programs by its own name.
              command: [/shell/busybox, sh, -c, "/shell/busybox --install -s /shell && PATH=/shell:$PATH exec sh -c \"$0\"", snapshot.sh]
              env:
                - {name: ETCDCTL_ENDPOINTS, value: "https://siaga-quorum:2379"}
                - {name: ETCDCTL_CACERT, value: /etc/etcd/root/ca.crt}
                - {name: ETCDCTL_CERT, value: /etc/etcd/root/tls.crt}
                - {name: ETCDCTL_KEY, value: /etc/etcd/root/tls.key}
                - {name: SNAPSHOTS, value: /snapshots}
                - {name: KEEP, value: "48"}
              resources:
                requests: {cpu: 50m, memory: 64Mi}
                limits: {memory: 256Mi}
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              volumeMounts:
                - {name: shell, mountPath: /shell}
                - {name: root, mountPath: /etc/etcd/root, readOnly: true}
                - {name: snapshots, mountPath: /snapshots}
          volumes:
            - name: shell
              emptyDir: {sizeLimit: 16Mi}
            - name: root
              secret: {secretName: siaga-quorum-root, defaultMode: 288}
            - name: snapshots
              persistentVolumeClaim: {claimName: siaga-quorum-snapshots}
