{{- if .Values.serviceMonitor.enabled }}
{{- $monitor := deepCopy .Values.serviceMonitor }}
{{- /* The operator rejects a timeout that is longer than the interval. */}}
{{- if and $monitor.interval $monitor.scrapeTimeout }}
  {{- if gt (include "clustermgr-exporter.milliseconds" $monitor.scrapeTimeout | int64) (include "clustermgr-exporter.milliseconds" $monitor.interval | int64) }}
    {{- $_ := set $monitor "scrapeTimeout" $monitor.interval }}
  {{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {{- include "clustermgr-exporter.metadata" (list . $monitor.labels) | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "clustermgr-exporter.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: metrics
  endpoints:
    - port: http
      path: {{ include "clustermgr-exporter.pathPrefix" . }}{{ include "clustermgr-exporter.extraFlag" (list . "web.telemetry-path") | default "/metrics" }}
      honorLabels: {{ $monitor.honorLabels }}
      {{- range $key, $value := omit $monitor "enabled" "labels" "honorLabels" }}
      {{- if $value }}{{ toYaml (dict $key $value) | nindent 6 }}{{ end }}
      {{- end }}
{{- end }}
