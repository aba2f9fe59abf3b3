{{- if not .Values.witness }}
apiVersion: v1
kind: ConfigMap
metadata: {name: siaga-city, namespace: {{ include "siaga.namespace" . | quote }}, labels: {{ include "siaga.labels" . }}}
data: {{ include "siaga.city" . }}
{{- end }}
