{{- if .Values.networkPolicy.enabled }}
{{- $policy := .Values.networkPolicy }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "clustermgr-exporter.metadata" (list .) | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "clustermgr-exporter.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {}
        {{- range $policy.ingressNamespaces }}
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: {{ quote . }} }
        {{- end }}
      ports:
        - { protocol: TCP, port: http }
    {{- with $policy.extraIngress }}{{ toYaml . | nindent 4 }}{{ end }}
  egress:
    - ports:
        # DNS. OpenShift's DNS pods listen on 5353.
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
        - { protocol: UDP, port: 5353 }
        - { protocol: TCP, port: 5353 }
        {{- range $policy.egressPorts }}
        - { protocol: TCP, port: {{ . }} }
        {{- end }}
    {{- if gt (int .Values.shards) 1 }}
    - to:
        - podSelector:
            matchLabels: {{- include "clustermgr-exporter.selectorLabels" . | nindent 14 }}
      ports:
        - { protocol: TCP, port: http }
    {{- end }}
    {{- with $policy.extraEgress }}{{ toYaml . | nindent 4 }}{{ end }}
{{- end }}
