{{- if .Values.serviceMonitor.enabled }}
{{- $monitor := .Values.serviceMonitor }}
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
      path: {{ include "clustermgr-exporter.pathPrefix" . }}/metrics
      honorLabels: {{ $monitor.honorLabels }}
      {{- range $key, $value := omit $monitor "enabled" "labels" "honorLabels" }}
      {{- if $value }}{{ toYaml (dict $key $value) | nindent 6 }}{{ end }}
      {{- end }}
{{- end }}
