{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "clustermgr-exporter.serviceAccountName" . }}
  namespace: {{ include "clustermgr-exporter.namespace" . | quote }}
  labels: {{- include "clustermgr-exporter.labels" (list .) | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
