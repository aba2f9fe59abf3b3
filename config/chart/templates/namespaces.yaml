{{- if not .Values.witness }}
{{- range without (.Values.namespaces | default list) "*" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: siaga-helm, namespace: {{ . | quote }}, labels: {{ include "siaga.labels" $ }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: siaga}
subjects:
  - {kind: ServiceAccount, name: siaga, namespace: {{ include "siaga.namespace" $ | quote }}}
{{- end }}
{{- end }}
