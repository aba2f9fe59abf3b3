{{- define "siaga.labels" -}}
{{ dict "app.kubernetes.io/name" "siaga" "app.kubernetes.io/part-of" "siaga" "app.kubernetes.io/managed-by" .Release.Service "app.kubernetes.io/instance" .Release.Name "app.kubernetes.io/version" .Chart.AppVersion "helm.sh/chart" (printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63) | mergeOverwrite (include "siaga.commonLabels" . | fromJson) | toJson }}
{{- end -}}
{{- define "siaga.componentLabels" -}}
{{ include "siaga.labels" . | fromJson | merge (dict "app.kubernetes.io/component" "operator") | toJson }}
{{- end -}}
{{- define "siaga.city" -}}
{{ dict "SIAGA_CITY" .Values.city "SIAGA_QUORUM_ENDPOINTS" (join "," .Values.quorum.endpoints) | toJson }}
{{- end -}}
{{- define "siaga.quorumLabels" -}}
{{ include "siaga.labels" . | fromJson | merge (dict "app.kubernetes.io/name" "etcd" "app.kubernetes.io/component" "quorum") | toJson }}
{{- end -}}
{{- define "siaga.memberHost" -}}
{{ index .Values.quorum.member.hosts .Values.city | required (printf "quorum.member.hosts doesn't name the member of %s" .Values.city) }}
{{- end -}}
{{- define "siaga.member" -}}
{{- $members := list -}}
{{- range $city, $host := .Values.quorum.member.hosts -}}
{{- $members = append $members (printf "%s=https://%s:2380" $city $host) -}}
{{- end -}}
{{- $host := include "siaga.memberHost" . -}}
{{ dict "ETCD_NAME" .Values.city "ETCD_ADVERTISE_CLIENT_URLS" (printf "https://%s:2379" $host) "ETCD_INITIAL_ADVERTISE_PEER_URLS" (printf "https://%s:2380" $host) "ETCD_INITIAL_CLUSTER" (join "," $members) "ETCD_INITIAL_CLUSTER_TOKEN" "siaga" "ETCD_INITIAL_CLUSTER_STATE" .Values.quorum.member.state | toJson }}
{{- end -}}
{{- define "siaga.namespace" -}}
{{ .Values.namespaceOverride | default .Release.Namespace }}
{{- end -}}
{{- define "siaga.commonLabels" -}}
{{ mergeOverwrite (dict) ((.Values.global | default dict).commonLabels | default dict) (.Values.commonLabels | default dict) | toJson }}
{{- end -}}
{{- define "siaga.monitoringLabels" -}}
{{ include "siaga.labels" . | fromJson | mergeOverwrite (deepCopy (.Values.monitoring.labels | default dict)) | toJson }}
{{- end -}}
{{- define "siaga.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}{{ with .Values.image.digest }}@{{ . }}{{ end }}
{{- end -}}
{{/* The next three take a list: the root, and the values of one workload. Labels and annotations that the manifest itself has come third, and win: selectors depend on them. */}}
{{- define "siaga.podLabels" -}}
{{ mergeOverwrite (include "siaga.commonLabels" (index . 0) | fromJson) ((index . 1 | default dict).podLabels | default dict) (index . 2 | fromYaml) | toJson }}
{{- end -}}
{{- define "siaga.podAnnotations" -}}
{{- with mergeOverwrite (dict) ((index . 1 | default dict).podAnnotations | default dict) (index . 2) }}annotations: {{ toJson . }}{{ end -}}
{{- end -}}
{{- define "siaga.podSpec" -}}
{{- $values := (index . 0).Values -}}
{{- $own := index . 1 | default dict -}}
{{- $global := $values.global | default dict -}}
{{- $secrets := list -}}
{{- range concat ($global.imagePullSecrets | default list) ($values.imagePullSecrets | default list) -}}
{{- $secrets = append $secrets (kindIs "string" . | ternary (dict "name" .) .) -}}
{{- end -}}
{{- $spec := dict
      "imagePullSecrets" (uniq $secrets)
      "priorityClassName" (coalesce $own.priorityClassName $values.priorityClassName $global.priorityClassName)
      "tolerations" (coalesce $own.tolerations $values.tolerations $global.tolerations)
      "nodeSelector" (coalesce $own.nodeSelector $global.nodeSelector)
      "affinity" $own.affinity -}}
{{- range $name, $value := $spec }}
{{- with $value }}
{{ $name }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end -}}
