{{- if .Values.alertmanagerConfig.enabled }}
{{- $receivers := .Values.alertmanagerConfig.receivers }}
{{- if not (and $receivers.pages $receivers.tickets) }}
  {{- fail "set alertmanagerConfig.receivers.pages and .tickets, or alerts reach nobody; see examples/alertmanager.yaml" }}
{{- end }}
{{- /* An AlertmanagerConfig cannot load a file, so each text that uses our template gets its definitions in front. */}}
{{- $definitions := regexReplaceAll `(?s)\s*\{\{/\*.*?\*/\}\}\s*|\n\n` (.Files.Get "files/clustermgr.tmpl" | trim) "" | toRawJson | trimAll `"` | replace "$" "$$" }}
{{- $receivers = regexReplaceAll `":"((?:[^"\\]|\\.)*template \\"clustermgr\.)` (toRawJson $receivers) (printf `":"%s${1}` $definitions) | fromJson }}
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata: {{- include "clustermgr-exporter.metadata" (list . .Values.alertmanagerConfig.labels) | nindent 2 }}
spec:
  route: {{- include "clustermgr-exporter.toOperatorFormat" (list . (.Files.Get "files/route.yaml" | fromYaml)) | nindent 4 }}
  receivers:
    {{- range list "pages" "tickets" "watchdog" }}
    - name: clustermgr-{{ . }}
      {{- with get $receivers . }}{{ toYaml . | nindent 6 }}{{ end }}
    {{- end }}
{{- end }}
