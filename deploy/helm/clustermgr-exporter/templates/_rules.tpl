{{/* The shipped rules with the changes of .Values.rules, as a rules file. The result equals the output of
     `clustermgr-exporter rules` with the corresponding flags. The rules are handled as data and never pass through tpl,
     so Prometheus' templates in them stay intact. */}}
{{- define "clustermgr-exporter.rules" -}}
{{- $file := .Files.Get "files/clustermgr.rules.yaml" | fromYaml }}
{{- if not $file.groups }}
  {{- fail "files/clustermgr.rules.yaml has no rules. It is a symbolic link: use a clone that has links, or the packaged chart" }}
{{- end }}
{{- $changes := deepCopy .Values.rules }}
{{- $tickets := include "clustermgr-exporter.ticketChanges" . | fromYaml }}
{{- /* The changes of a ticket are checked on its classic rule, which is not part of the result. */}}
{{- $alerts := dict }}
{{- range $name, $keys := $tickets.set }}
  {{- if $keys.severity }}{{ fail (printf "rules.set.%s.severity: all tickets have the severity of the alert Ticket" $name) }}{{ end }}
  {{- $short := trimPrefix "Clustermgr" $name }}
  {{- range $file.groups }}
    {{- range .rules }}{{ if eq (print .alert) (print "Clustermgr" $short) }}{{ $_ := set $alerts $short . }}{{ end }}{{ end }}
  {{- end }}
{{- end }}
{{- range $tickets.drop }}{{ $_ := set $changes "drop" (without $changes.drop .) }}{{ end }}
{{- if eq $changes.profile "compact" }}
  {{- $watchdog := last (last $file.groups).rules }}
  {{- $file = .Files.Get "files/clustermgr-compact.rules.yaml" | fromYaml }}
  {{- if $changes.watchdog }}{{ $_ := set (last $file.groups) "rules" (append (last $file.groups).rules $watchdog) }}{{ end }}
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
    {{- $_ := set $rule "expr" (include "clustermgr-exporter.renamePages" (list $ $rule.expr)) }}
    {{- if $rule.alert }}
      {{- $_ = set $alerts (trimPrefix "Clustermgr" $rule.alert) $rule }}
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
    {{- if and (eq $key "for") (contains "clustermgr_page{page=" $rule.expr) (eq $changes.profile "compact") }}
      {{- fail (printf "%s: the exporter decides when this pages; set config.paging.delays" $path) }}
    {{- else if and (eq $key "for") (eq $rule.alert "ClustermgrCommitWentBack") (ge (include "clustermgr-exporter.milliseconds" $value | int64) 3600000) }}
      {{- fail (printf "%s: the alert compares with the last hour, and would never fire" $path) }}
    {{- else if has $key (list "for" "keep_firing_for") }}
      {{- $duration := include "clustermgr-exporter.duration" (list $path $value) }}
      {{- if not (and (eq $rule.alert "ClustermgrTicket") (include "clustermgr-exporter.delaysTickets" $)) }}
        {{- $_ := set $rule $key $duration }}
      {{- end }}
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

{{/* The entries of rules.set and rules.drop that name a ticket of the compact profile. The exporter decides those. */}}
{{- define "clustermgr-exporter.ticketChanges" -}}
{{- $compact := .Files.Get "files/clustermgr-compact.rules.yaml" }}
{{- $names := list "SchedulerLeaderDown" }}
{{- range (.Files.Get "files/clustermgr.rules.yaml" | fromYaml).groups }}
  {{- range .rules }}
    {{- if and .alert (eq .labels.severity "ticket") (not (contains (printf "alert: %s\n" .alert) $compact)) }}
      {{- $names = append $names (trimPrefix "Clustermgr" .alert) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $names = without $names "AnotherDiskBroken" "MemberStillDown" "ScrapeTooSlow" }}
{{- $changes := dict }}
{{- if eq .Values.rules.profile "compact" }}
  {{- range $name, $keys := .Values.rules.set }}
    {{- if has (trimPrefix "Clustermgr" $name) $names }}
      {{- $_ := merge $changes (dict "set" (dict $name $keys)) }}
    {{- end }}
  {{- end }}
  {{- range .Values.rules.drop }}
    {{- if has (trimPrefix "Clustermgr" .) $names }}
      {{- $_ := set $changes "drop" (append ($changes.drop | default list) (trimPrefix "Clustermgr" .) | uniq) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toYaml $changes }}
{{- end }}

{{/* Makes the matchers that select pages by severity, in a query or a route, follow rules.severity.page. */}}
{{- define "clustermgr-exporter.renamePages" -}}
{{- $page := (first .).Values.rules.severity.page | default "page" }}
{{- regexReplaceAll `(severity ?=~ ?")page\|` (last .) (printf "${1}%s|" $page) }}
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
{{- if ne (len (regexFindAll $pattern $rule.expr -1)) 1 }}
  {{- fail (printf "%s: only the compact rules have this threshold; set rules.profile to compact" $path) }}
{{- end }}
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
