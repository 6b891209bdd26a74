{{/* The shipped rules with the changes of .Values.rules, as a rules file. The result equals the output of
     `clustermgr-exporter rules` with the corresponding flags. The rules are handled as data and never pass through tpl,
     so Prometheus' templates in them stay intact. */}}
{{- define "clustermgr-exporter.rules" -}}
{{- $changes := deepCopy .Values.rules }}
{{- $text := .Files.Get "files/clustermgr.rules.yaml" }}
{{- if or $changes.watchdog (and .Values.alertmanagerConfig.enabled (.Values.alertmanagerConfig.receivers).watchdog) }}
  {{- /* The Watchdog is appended as text, because it uses a YAML anchor of the rules. */}}
  {{- $text = print $text (.Files.Get "files/watchdog.yaml") }}
{{- end }}
{{- $file := fromYaml $text }}
{{- if not $file.groups }}
  {{- fail "files/clustermgr.rules.yaml has no rules. It is a symbolic link: use a clone that has links, or the packaged chart" }}
{{- end }}

{{- /* The changes of a ticket are checked here, but are not part of the result. */}}
{{- $alerts := include "clustermgr-exporter.tickets" . | fromJson }}
{{- range $name, $keys := $changes.set }}
  {{- if and $keys.severity (hasKey $alerts (trimPrefix "Clustermgr" $name)) }}
    {{- fail (printf "rules.set.%s.severity: all tickets have the severity of the alert Ticket" $name) }}
  {{- end }}
{{- end }}
{{- $severities := $changes.severity | default dict }}
{{- $thresholds := .Files.Get "files/thresholds.yaml" | fromYaml }}

{{- /* By default the Prometheus operator restricts an AlertmanagerConfig to alerts with the label of its namespace. */}}
{{- $alertLabels := deepCopy ($changes.alertLabels | default dict) }}
{{- if .Values.alertmanagerConfig.enabled }}
  {{- $alertLabels = merge $alertLabels (dict "namespace" (include "clustermgr-exporter.namespace" .)) }}
{{- end }}

{{- range $file.groups }}
  {{- range $rule := .rules }}
    {{- if $rule.alert }}
      {{- $_ := set $alerts (trimPrefix "Clustermgr" $rule.alert) $rule }}
      {{- $_ = set $rule.labels "severity" (get $severities (get (dict "critical" "page" "warning" "ticket") $rule.labels.severity | default $rule.labels.severity) | default $rule.labels.severity) }}
      {{- $_ = merge $rule.labels $alertLabels }}
      {{- include "clustermgr-exporter.setLinks" (list $rule.annotations $changes) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- range concat (keys ($changes.set | default dict)) ($changes.drop | default list) }}
  {{- if not (hasKey $alerts (trimPrefix "Clustermgr" .)) }}
    {{- fail (printf "rules: there is no alert %q; the runbooks list all alerts" .) }}
  {{- end }}
{{- end }}

{{- range $name, $settings := $changes.set }}
  {{- $rule := get $alerts (trimPrefix "Clustermgr" $name) }}
  {{- $known := get $thresholds (trimPrefix "Clustermgr" $name) | default dict }}
  {{- range $key, $value := $settings }}
    {{- $path := printf "rules.set.%s.%s" $name $key }}
    {{- if and (eq $key "for") (contains "clustermgr_page{page=" $rule.expr) }}
      {{- fail (printf "%s: the exporter decides when this pages; set config.paging.delays" $path) }}
    {{- else if and (eq $key "for") (eq $rule.alert "ClustermgrCommitWentBack") (ge (include "clustermgr-exporter.milliseconds" $value | int64) 3600000) }}
      {{- fail (printf "%s: the alert compares with the last hour, and would never fire" $path) }}
    {{- else if has $key (list "for" "keep_firing_for") }}
      {{- $duration := include "clustermgr-exporter.duration" (list $path $value) }}
      {{- if ne $rule.alert "ClustermgrTicket" }}{{ $_ := set $rule $key $duration }}{{ end }}
    {{- else if eq $key "severity" }}
      {{- $_ := set $rule.labels "severity" (get $severities $value | default $value) }}
    {{- else if hasKey $known $key }}
      {{- include "clustermgr-exporter.setThreshold" (list $path $rule (get $known $key) $value) }}
    {{- else }}
      {{- $keys := concat (list "for" "keep_firing_for" "severity") (keys $known | sortAlpha) }}
      {{- fail (printf "%s is unknown; the keys of this alert are %s" $path (join ", " $keys)) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- $dropped := list }}
{{- range $changes.drop }}
  {{- $dropped = append $dropped (get $alerts (trimPrefix "Clustermgr" .)).alert }}
{{- end }}
{{- range $group := $file.groups }}
  {{- $kept := list }}
  {{- range $group.rules }}
    {{- if not (has .alert $dropped) }}{{ $kept = append $kept . }}{{ end }}
  {{- end }}
  {{- $_ := set $group "rules" $kept }}
{{- end }}
{{- toYaml $file }}
{{- end }}

{{/* The tickets that the exporter decides, by their short names, as JSON. */}}
{{- define "clustermgr-exporter.tickets" -}}
{{- $tickets := dict }}
{{- range .Files.Get "files/tickets.yaml" | fromYamlArray }}
  {{- $_ := set $tickets (trimPrefix "Clustermgr" .alert) (set . "expr" "") }}
{{- end }}
{{- toJson $tickets }}
{{- end }}

{{/* The entries of rules.set and rules.drop that name a ticket which the exporter decides. */}}
{{- define "clustermgr-exporter.ticketChanges" -}}
{{- $tickets := include "clustermgr-exporter.tickets" . | fromJson }}
{{- $changes := dict }}
{{- range $name, $keys := .Values.rules.set }}
  {{- if hasKey $tickets (trimPrefix "Clustermgr" $name) }}
    {{- $_ := merge $changes (dict "set" (dict $name $keys)) }}
  {{- end }}
{{- end }}
{{- range .Values.rules.drop }}
  {{- if hasKey $tickets (trimPrefix "Clustermgr" .) }}
    {{- $_ := set $changes "drop" (append ($changes.drop | default list) (trimPrefix "Clustermgr" .) | uniq) }}
  {{- end }}
{{- end }}
{{- toYaml $changes }}
{{- end }}

{{/* Points the annotations of one alert to rules.runbookUrl and rules.dashboardUrl. */}}
{{- define "clustermgr-exporter.setLinks" -}}
{{- $annotations := first . }}
{{- with (last .).runbookUrl }}
  {{- $anchor := splitList "#" $annotations.runbook_url | last }}
  {{- $url := contains "{alert}" . | ternary (replace "{alert}" $anchor .) (printf "%s#%s" . $anchor) }}
  {{- $_ := set $annotations "runbook_url" $url }}
{{- end }}
{{- with (last .).dashboardUrl }}
  {{- $path := regexFind "/d/.*" $annotations.dashboard_url | splitList "{{ else }}" | first }}
  {{- $_ := set $annotations "dashboard_url" (print (regexReplaceAll "/+$" . "") $path) }}
{{- end }}
{{- end }}

{{/* Checks a duration, whose syntax values.schema.json has verified, and prints it in its shortest form: 90s is 1m30s. */}}
{{- define "clustermgr-exporter.duration" -}}
{{- $units := dict "d" 86400000 "h" 3600000 "m" 60000 "s" 1000 "ms" 1 }}
{{- $milliseconds := include "clustermgr-exporter.milliseconds" (last .) | int64 }}
{{- if gt $milliseconds (mul 30 $units.d) }}
  {{- fail (printf "%s must be a duration from 0s to 30d" (first .)) }}
{{- end }}
{{- if not $milliseconds }}0s{{ end }}
{{- range $unit := list "d" "h" "m" "s" "ms" }}
  {{- with div $milliseconds (get $units $unit) }}{{ . }}{{ $unit }}{{ end }}
  {{- $milliseconds = mod $milliseconds (get $units $unit) }}
{{- end }}
{{- end }}

{{/* Arguments: the value's path for messages, the rule, its entry of files/thresholds.yaml, and the new number. Numbers
     are printed with toJson, because Helm would print 1000000 as 1e+06. */}}
{{- define "clustermgr-exporter.setThreshold" -}}
{{- $path := index . 0 }}
{{- $rule := index . 1 }}
{{- $threshold := index . 2 }}
{{- $number := float64 (index . 3) }}
{{- if or (lt $number $threshold.min) (gt $number $threshold.max) (and $threshold.whole (ne $number (floor $number))) }}
  {{- $kind := empty $threshold.whole | ternary "number" "whole number" }}
  {{- fail (printf "%s must be a %s from %s to %s" $path $kind (toJson $threshold.min) (toJson $threshold.max)) }}
{{- end }}
{{- $pattern := printf `[0-9.]+( # threshold: %s\b)` (splitList "." $path | last) }}
{{- $_ := set $rule "expr" (regexReplaceAll $pattern $rule.expr (printf "%s${1}" (toJson $number))) }}
{{- end }}

{{- define "clustermgr-exporter.milliseconds" -}}
{{- $units := dict "w" 604800000 "d" 86400000 "h" 3600000 "m" 60000 "s" 1000 "ms" 1 }}
{{- $sum := 0 }}
{{- range regexFindAll "[0-9]+[a-z]+" (print .) -1 }}
  {{- $sum = add $sum (mul (regexFind "[0-9]+" . | atoi) (get $units (regexFind "[a-z]+" .))) }}
{{- end }}
{{- $sum }}
{{- end }}
