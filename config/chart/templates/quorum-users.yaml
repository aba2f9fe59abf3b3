{{- if .Values.quorum.users.enabled }}
apiVersion: v1
kind: ConfigMap
metadata: {name: siaga-quorum-estates, namespace: {{ include "siaga.namespace" . | quote }}, labels: {{ include "siaga.quorumLabels" . }}}
data: {{ dict "CITIES" (join " " .Values.quorum.users.cities) "ESTATES" (join " " .Values.quorum.users.estates) | toJson }}
{{- end }}
