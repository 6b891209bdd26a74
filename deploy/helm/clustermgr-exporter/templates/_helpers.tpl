{{- define "clustermgr-exporter.name" -}}
{{ .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "clustermgr-exporter.namespace" -}}
{{ .Values.namespaceOverride | default .Release.Namespace }}
{{- end }}

{{/* A tag that is a number is printed with toJson, because Helm would print 20261229 as 2.0261229e+07. */}}
{{- define "clustermgr-exporter.image" -}}
{{- $image := .Values.image }}
{{- $tag := $image.tag | default .Chart.AppVersion | toJson | trimAll `"` }}
{{- with $image.registry }}{{ . }}/{{ end }}{{ $image.repository }}:{{ $tag }}{{ with $image.digest }}@{{ . }}{{ end }}
{{- end }}

{{- define "clustermgr-exporter.externalUrl" -}}
{{- $ingress := .Values.ingress | default dict }}
{{- if or .Values.externalUrl (not (and $ingress.enabled $ingress.hosts)) }}{{ .Values.externalUrl }}
{{- else }}http{{ if $ingress.tls }}s{{ end }}://{{ first $ingress.hosts }}{{ $ingress.path }}{{ end }}
{{- end }}

{{/* At most 42 characters: a StatefulSet's name may have 52, and a shard adds up to 10. */}}
{{- define "clustermgr-exporter.fullname" -}}
{{- $name := include "clustermgr-exporter.name" . }}
{{- $fullname := contains $name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $name) }}
{{- .Values.fullnameOverride | default $fullname | trunc 42 | trimSuffix "-" }}
{{- end }}

{{- define "clustermgr-exporter.selectorLabels" -}}
app.kubernetes.io/name: {{ include "clustermgr-exporter.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Arguments: the root context, then any number of label maps. No map can replace a selector label. */}}
{{- define "clustermgr-exporter.labels" -}}
{{- $root := first . }}
{{- $labels := dict
  "helm.sh/chart" (printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_")
  "app.kubernetes.io/version" ($root.Chart.AppVersion | replace "+" "_")
  "app.kubernetes.io/managed-by" $root.Release.Service }}
{{- $selector := include "clustermgr-exporter.selectorLabels" $root | fromYaml }}
{{- range concat (list $root.Values.commonLabels) (rest .) (list $selector) }}
  {{- $labels = mergeOverwrite $labels (. | default dict) }}
{{- end }}
{{- toYaml $labels }}
{{- end }}

{{/* The name, namespace and labels of an object. The arguments are those of clustermgr-exporter.labels. */}}
{{- define "clustermgr-exporter.metadata" -}}
name: {{ include "clustermgr-exporter.fullname" (first .) }}
namespace: {{ include "clustermgr-exporter.namespace" (first .) | quote }}
labels: {{- include "clustermgr-exporter.labels" . | nindent 2 }}
{{- end }}

{{- define "clustermgr-exporter.serviceAccountName" -}}
{{- $account := .Values.serviceAccount }}
{{- $account.name | default ($account.create | ternary (include "clustermgr-exporter.fullname" .) "default") }}
{{- end }}

{{/* The value that extraArgs, or else extraEnv, gives to a flag. Arguments: the root context, the flag's name, and
     optionally the chart's own value, which overrides a variable. */}}
{{- define "clustermgr-exporter.extraFlag" -}}
{{- $values := (first .).Values }}
{{- $name := index . 1 }}
{{- $value := "" }}
{{- range $values.extraEnv }}
  {{- if eq .name (print "CLUSTERMGR_EXPORTER_" (regexReplaceAll "[.-]" $name "_" | upper)) }}{{ $value = .value | default "" }}{{ end }}
{{- end }}
{{- $value = rest . | rest | join "" | default $value }}
{{- $previous := "" }}
{{- range $values.extraArgs }}
  {{- if hasPrefix (printf "--%s=" $name) . }}{{ $value = trimPrefix (printf "--%s=" $name) . }}{{ end }}
  {{- if eq $previous (print "--" $name) }}{{ $value = . }}{{ end }}
  {{- $previous = . }}
{{- end }}
{{- $value }}
{{- end }}

{{/* The path under which browsers reach the exporter. */}}
{{- define "clustermgr-exporter.externalPath" -}}
{{- $url := include "clustermgr-exporter.extraFlag" (list . "web.external-url" (include "clustermgr-exporter.externalUrl" .)) }}
{{- (urlParse $url).path | trimSuffix "/" }}
{{- end }}

{{/* The exporter serves all its pages, including metrics and health checks, below this path. */}}
{{- define "clustermgr-exporter.pathPrefix" -}}
{{- include "clustermgr-exporter.extraFlag" (list . "web.route-prefix") | default (include "clustermgr-exporter.externalPath" .) | trimSuffix "/" }}
{{- end }}

{{/* The files of the ConfigMap. The exporter has the shipped rules built in, and needs a file only if they differ. */}}
{{- define "clustermgr-exporter.files" -}}
{{- $config := deepCopy .Values.config }}
{{- if not (or (hasKey $config "clusters") $config.cluster_files) }}
  {{- $members := list }}
  {{- range until 3 }}{{ $members = append $members (printf "http://clustermgr-%d.clustermgr-service.cubefs.svc:9998" .) }}{{ end }}
  {{- $_ := set $config "clusters" (list (dict "name" "cubefs" "members" $members)) }}
{{- end }}
{{- if not (or $config.clusters $config.cluster_files) }}
  {{- fail "config has no clusters: set config.clusters or config.cluster_files" }}
{{- end }}
{{- $files := dict }}
{{- $rules := include "clustermgr-exporter.rules" . }}
{{- if $config.rules }}
  {{- fail "move config.rules to rules, so that Prometheus gets the changes too" }}
{{- end }}
{{- $_ := unset $config "rules" }}
{{- $tickets := include "clustermgr-exporter.ticketChanges" . | fromYaml }}
{{- /* The exporter adds the durations of the alert Ticket to those of each ticket. */}}
{{- range $name, $keys := pick (.Values.rules.set | default dict) "Ticket" "ClustermgrTicket" }}
  {{- with pick $keys "for" "keep_firing_for" }}{{ $_ := merge $tickets (dict "set" (dict $name .)) }}{{ end }}
{{- end }}
{{- with $tickets }}{{ $_ := set $config "rules" . }}{{ end }}
{{- if ne $rules (.Files.Get "files/clustermgr.rules.yaml" | fromYaml | toYaml) }}
  {{- if $config.rules_file }}
    {{- fail "config.rules_file would hide the changes in rules and alertmanagerConfig from the exporter: remove it" }}
  {{- end }}
  {{- $_ := set $files "clustermgr.rules.yaml" (printf "%s\n" $rules) }}
  {{- $_ = set $config "rules_file" "clustermgr.rules.yaml" }}
{{- end }}
{{- if and .Values.rules.severity.page (not $config.page_severities) }}
  {{- $_ := set $config "page_severities" (list .Values.rules.severity.page "critical" | uniq) }}
{{- end }}
{{- toYaml (set $files "exporter.yaml" (printf "%s\n" (toYaml $config))) }}
{{- end }}
