{{- if .Values.quorum.member.enabled }}
apiVersion: v1
kind: ConfigMap
metadata: {name: siaga-quorum-member, namespace: {{ include "siaga.namespace" . | quote }}, labels: {{ include "siaga.quorumLabels" . }}}
data: {{ include "siaga.member" . }}
{{- end }}
