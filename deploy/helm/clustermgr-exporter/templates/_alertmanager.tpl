{{/* Converts a route or an inhibition from Alertmanager's format to that of an AlertmanagerConfig, which has keys in
     camel case and matchers as objects. Arguments: the root context, and the route or inhibition. */}}
{{- define "clustermgr-exporter.toOperatorFormat" -}}
{{- $root := first . }}
{{- $matcherKeys := dict "matchers" "matchers" "source_matchers" "sourceMatch" "target_matchers" "targetMatch" }}
{{- $converted := dict }}
{{- range $key, $value := last . }}
  {{- if hasKey $matcherKeys $key }}
    {{- $matchers := list }}
    {{- range $value }}
      {{- $matcher := include "clustermgr-exporter.renamePages" (list $root .) }}
      {{- $matchers = append $matchers (dict
        "name" (regexFind `^\w+` $matcher)
        "matchType" (regexFind "=~|!~|!=|=" $matcher)
        "value" (regexReplaceAll `^\w+ *[=!~]+ *"?(.*?)"?$` $matcher "${1}")) }}
    {{- end }}
    {{- $_ := set $converted (get $matcherKeys $key) $matchers }}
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
