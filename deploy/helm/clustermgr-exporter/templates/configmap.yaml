apiVersion: v1
kind: ConfigMap
metadata: {{- include "clustermgr-exporter.metadata" (list .) | nindent 2 }}
data: {{- include "clustermgr-exporter.files" . | nindent 2 }}
