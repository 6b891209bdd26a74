{{/* Refuses the values of a 1.12.0 site that has to act before it upgrades. */}}
{{- define "clustermgr-exporter.checkUpgrade" -}}
{{- $steps := `"From the classic rules" in docs/upgrading.md` }}
{{- range $path, $rules := dict "rules" .Values.rules "config.rules" .Values.config.rules }}
  {{- if ne (($rules).profile | default "compact") "compact" }}
    {{- fail (printf `%s.profile: the classic rules are gone, and pages now have severity="critical". Route that severity to your pager, and follow %s. Then remove the value. With --reuse-values, which keeps the defaults of 1.12.0, add --set %s.profile=compact` $path $steps $path) }}
  {{- end }}
{{- end }}
{{- if .Values.rules.ownTicketNames }}
  {{- fail (printf `rules.ownTicketNames is gone: every ticket is ClustermgrTicket, with its name in the label ticket. Change the routes, silences and scripts that name a ticket, as in %s. Then remove the value. With --reuse-values, add --set rules.ownTicketNames=false` $steps) }}
{{- end }}
{{- /* Such an image would read this chart's configuration as a choice of the classic rules. */}}
{{- if regexMatch `^v?[01]\.[0-9]` (print .Values.image.tag) }}
  {{- fail (printf `image.tag is %v, but this chart cannot configure an exporter older than 2.0.0. Set the tag of a newer image, or use the chart of that version` .Values.image.tag) }}
{{- end }}
{{- end }}
