{{- if .Values.alertmanagerConfig.enabled }}
{{- $receivers := .Values.alertmanagerConfig.receivers }}
{{- if not (and $receivers.pages $receivers.tickets) }}
  {{- fail "set alertmanagerConfig.receivers.pages and .tickets, or alerts reach nobody; see examples/alertmanager.yaml" }}
{{- end }}
{{- /* An AlertmanagerConfig cannot load a file, so each text that uses our template gets its definitions in front. */}}
{{- $definitions := regexReplaceAll `(?s)\s*\{\{/\*.*?\*/\}\}\s*|\n\n` (.Files.Get "files/clustermgr.tmpl" | trim) "" | toRawJson | trimAll `"` | replace "$" "$$" }}
{{- $receivers = regexReplaceAll `":"((?:[^"\\]|\\.)*template \\"clustermgr\.)` (toRawJson $receivers) (printf `":"%s${1}` $definitions) | fromJson }}
{{- $example := .Files.Get "files/alertmanager.example.yaml" | fromYaml }}
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata: {{- include "clustermgr-exporter.metadata" (list . .Values.alertmanagerConfig.labels) | nindent 2 }}
spec:
  {{- if eq .Values.rules.profile "compact" }}
  route: {{- include "clustermgr-exporter.toOperatorFormat" (list . (.Files.Get "files/route.yaml" | fromYaml)) | nindent 4 }}
  {{- else }}
  {{- /* The example's root route is for the site's other alerts. Its only child is the route of ours. */}}
  route: {{- include "clustermgr-exporter.toOperatorFormat" (list . (first $example.route.routes)) | nindent 4 }}
  inhibitRules:
    {{- range $example.inhibit_rules }}
    - {{ include "clustermgr-exporter.toOperatorFormat" (list $ .) | indent 6 | trim }}
    {{- end }}
  {{- end }}
  receivers:
    {{- range list "pages" "tickets" "watchdog" }}
    - name: clustermgr-{{ . }}
      {{- with get $receivers . }}{{ toYaml . | nindent 6 }}{{ end }}
    {{- end }}
{{- end }}
