{{- if .Values.dashboards.enabled }}
{{- range $path, $_ := .Files.Glob "files/dashboards/*.json" }}
{{- $json := $.Files.Get $path | fromJson | toRawJson }}
{{- range $old, $both := dict "page" "page|critical" "ticket" "ticket|warning" }}
  {{- with get ($.Values.rules.severity | default dict) $old }}
    {{- $json = replace $both . $json }}
    {{- if not (contains (printf `%q:{` .) $json) }}
      {{- $json = regexReplaceAll (printf `%q:(\{[^{}]*"text":)%q` $old $old) $json (printf `%q:${1}%q` . .) }}
    {{- end }}
  {{- end }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "clustermgr-exporter.fullname" $ }}-dashboard-{{ base $path | trimSuffix ".json" }}
  namespace: {{ $.Values.dashboards.namespace | default (include "clustermgr-exporter.namespace" $) | quote }}
  labels: {{- include "clustermgr-exporter.labels" (list $ $.Values.dashboards.labels) | nindent 4 }}
  {{- with $.Values.dashboards.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  clustermgr-{{ base $path }}: {{ quote $json }}
{{- end }}
{{- end }}
