{{- if .Values.prometheusRule.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{- include "clustermgr-exporter.metadata" (list . .Values.prometheusRule.labels) | nindent 2 }}
spec: {{- include "clustermgr-exporter.rules" . | nindent 2 }}
{{- end }}
