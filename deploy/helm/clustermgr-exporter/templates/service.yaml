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
  namespace: {{ include "clustermgr-exporter.namespace" . | quote }}
  labels: {{- include "clustermgr-exporter.labels" (list . (dict "app.kubernetes.io/component" "headless")) | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- include "clustermgr-exporter.selectorLabels" . | nindent 4 }}
  ports:
    - { name: http, port: 19998, targetPort: http }
{{- end }}
{{- range $shard := until (gt (int .Values.shards) 1 | ternary (int .Values.shards) 0) }}
---
# The other shards fetch the pages of this shard's clusters here.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "clustermgr-exporter.fullname" $ }}-shard-{{ $shard }}
  namespace: {{ include "clustermgr-exporter.namespace" $ | quote }}
  labels: {{- include "clustermgr-exporter.labels" (list $ (dict "app.kubernetes.io/component" "shard")) | nindent 4 }}
spec:
  selector:
    {{- include "clustermgr-exporter.selectorLabels" $ | nindent 4 }}
    clustermgr-exporter/shard: {{ quote $shard }}
  ports:
    - { name: http, port: 19998, targetPort: http }
{{- end }}
