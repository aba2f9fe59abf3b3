{{- if not .Values.witness }}
{{- if .Values.dashboards.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: siaga-dashboards
  namespace: {{ include "siaga.namespace" . | quote }}
  labels: {{ include "siaga.labels" . | fromJson | merge (dict "grafana_dashboard" "1") | toJson }}
data:
  {{- range $path, $content := .Files.Glob "files/*.json" }}
  {{ base $path }}: {{ toString $content | toJson }}
  {{- end }}
{{- end }}
{{- end }}
