{{- if (.Values.ingress).enabled }}
{{- $ingress := .Values.ingress }}
{{- if not $ingress.hosts }}{{ fail "set ingress.hosts, such as [clustermgr.example.com]" }}{{ end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "clustermgr-exporter.metadata" (list . $ingress.labels) | nindent 2 }}
  {{- with $ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $ingress.tls }}
  tls: {{- toYaml . | nindent 4 }}
  {{- end }}
  rules:
    {{- range $ingress.hosts }}
    - host: {{ quote . }}
      http:
        paths:
          - path: {{ include "clustermgr-exporter.externalPath" $ | default "/" | quote }}
            pathType: Prefix
            backend:
              service:
                name: {{ include "clustermgr-exporter.fullname" $ }}
                port: { name: http }
    {{- end }}
{{- end }}
