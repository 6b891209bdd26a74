{{/* Converts a route from Alertmanager's format to that of an AlertmanagerConfig, which has keys in camel case and
     matchers as objects. The matcher of pages follows rules.severity.page. Arguments: the root context, and the route. */}}
{{- define "clustermgr-exporter.toOperatorFormat" -}}
{{- $root := first . }}
{{- $page := ($root.Values.rules.severity).page | default "page" }}
{{- $converted := dict }}
{{- range $key, $value := last . }}
  {{- if eq $key "matchers" }}
    {{- $matchers := list }}
    {{- range $value }}
      {{- $matchers = append $matchers (dict
        "name" (regexFind `^\w+` .)
        "matchType" (regexFind "=~|!~|!=|=" .)
        "value" (regexReplaceAll `^\w+ *[=!~]+ *"?(.*?)"?$` . "${1}" | replace "page|" (print $page "|"))) }}
    {{- end }}
    {{- $_ := set $converted $key $matchers }}
  {{- else if eq $key "routes" }}
    {{- $routes := list }}
    {{- range $value }}
      {{- $routes = append $routes (include "clustermgr-exporter.toOperatorFormat" (list $root .) | fromYaml) }}
    {{- end }}
    {{- $_ := set $converted $key $routes }}
  {{- else }}
    {{- $_ := set $converted (camelcase $key | untitle) $value }}
  {{- end }}
{{- end }}
{{- toYaml $converted }}
{{- end }}
