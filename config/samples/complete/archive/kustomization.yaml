# A WAL archive for the city, to restore a backup to a point in time. It needs a ReadWriteMany volume.
# Add it to the city's kustomization: components: [../archive]
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [archive.yaml]
configMapGenerator:
  - name: patroni
    behavior: merge
    files: [14-archive.yml]
patches:
  - target: {kind: StatefulSet}
    patch: |
      - {op: add, path: /spec/template/spec/volumes/-, value: {name: archive, persistentVolumeClaim: {claimName: orders-archive}}}
      - {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: archive, mountPath: /archive}}
  - target: {kind: CronJob, name: orders-backup}
    patch: |
      - {op: add, path: /spec/jobTemplate/spec/template/spec/volumes/-, value: {name: archive, persistentVolumeClaim: {claimName: orders-archive}}}
      - {op: add, path: /spec/jobTemplate/spec/template/spec/containers/0/volumeMounts/-, value: {name: archive, mountPath: /archive}}
