apiVersion: v1
kind: Service
metadata:
  {{- include "clustermgr-exporter.metadata" (list . .Values.service.labels (dict "app.kubernetes.io/component" "metrics")) | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "clustermgr-exporter.selectorLabels" . | nindent 4 }}
  ports:
    - { name: http, port: {{ .Values.service.port }}, targetPort: http }
{{- if .Values.persistence.enabled }}
---
# Gives the pods of the StatefulSets their DNS names. The ServiceMonitor does not select this Service.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "clustermgr-exporter.fullname" . }}-headless
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "clustermgr-exporter.labels" (list . (dict "app.kubernetes.io/component" "headless")) | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- include "clustermgr-exporter.selectorLabels" . | nindent 4 }}
  ports:
    - { name: http, port: 19998, targetPort: http }
{{- end }}
