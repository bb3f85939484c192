{{/* Prints each scalar of a tree on a line, as a JSON array of its name and its value: (list <name> <tree>). */}}
{{- define "superblock.scalars" -}}
{{- $tree := last . }}
{{- if kindIs "map" $tree }}
  {{- range $key, $value := $tree }}{{ include "superblock.scalars" (list (print (first $) "." $key) $value) }}{{ end }}
{{- else if kindIs "slice" $tree }}
  {{- range $i, $value := $tree }}
    {{- include "superblock.scalars" (list (printf "%s[%d]" (first $) $i) $value) }}
  {{- end }}
{{- else if not (kindIs "invalid" $tree) }}
  {{- toJson . }}{{ "\n" }}
{{- end }}
{{- end }}

{{/* Reduces a setting's name to what Spring compares: no case, dashes, list indexes or chain IDs. */}}
{{- define "superblock.canonicalName" -}}
{{ regexReplaceAll `[-_]|\.?\[(n|[0-9]+)\]|\.(<key>|[0-9]+\b)` (lower .) "" }}
{{- end }}

{{/* The type of each of our settings by its canonical name, in JSON. ReferenceTest generates the source. */}}
{{- define "superblock.settingTypes" -}}
{{- $types := dict }}
{{- range $name, $type := .Files.Get "files/settings.json" | fromJson }}
  {{- $_ := set $types (include "superblock.canonicalName" $name) $type }}
{{- end }}
{{- toJson $types }}
{{- end }}

{{/*
Fails if a scalar under `config` is no setting, or does not have its setting's type: (list <types> <name> <value>).
No message shows the value, which may be a secret.
*/}}
{{- define "superblock.checkSetting" -}}
{{- $field := index . 1 }}
{{- $value := last . }}
{{- $name := include "superblock.canonicalName" (regexReplaceAll `^.*?\.config\.` $field "") }}
{{- $type := get (first .) $name }}
{{- $text := kindIs "float64" $value | ternary (toJson $value) (toString $value) }}
{{- /* The reference does not list these, so the service checks them. */}}
{{- $others := `spring|server|management|logging|resilience4j|springdoc|info|debug|trace|superblock\.(postgres|logs)` }}
{{- if not (or $type (regexMatch (printf `^(%s)(\.|$)` $others) $name)) }}
  {{- fail (printf "%s is not a setting. See docs/reference/settings.md." $field) }}
{{- end }}
{{- if and $type $text (not (contains "${" $text)) }}
  {{- $whole := list `[0-9]+` "a whole number that is not negative" }}
  {{- $address := list `0x[0-9a-f]{40}` "an address in quotes: 0x and 40 hex digits" }}
  {{- $forms := dict "short" $whole "int" $whole "integer" $whole "long" $whole "address" $address }}
  {{- $_ := set $forms "biginteger" $whole }}
  {{- $_ := set $forms "boolean" (list `true|false` "true or false") }}
  {{- $duration := `0|[0-9]+([num]?s|(?-i:m)|[hd])|P[0-9DTHMS.]+` }}
  {{- $_ := set $forms "duration" (list $duration "a duration such as 12s, 5m or 30d") }}
  {{- $_ := set $forms "datasize" (list `[0-9]+[KMGT]?B` "a size with a unit, such as 512KB") }}
  {{- $_ := set $forms "uri" (list `https?://\S+` "a URL such as http://host:8545") }}
  {{- $element := splitList " " $type | last }}
  {{- $form := get $forms $element }}
  {{- if contains ", " $type }}
    {{- $form = list (replace ", " "|" $type) (print "one of " $type) }}
  {{- else if eq $element "group" }}
    {{- fail (printf "%s is a group of settings. See docs/reference/settings.md." $field) }}
  {{- else if and (eq $element "string") (not (kindIs "string" $value)) }}
    {{- fail (printf "%s needs quotes, because YAML does not read it as text." $field) }}
  {{- else if and (eq $element "string") (hasPrefix "0x" $text) }}
    {{- $form = list `0x([0-9a-f]{40}|[0-9a-f]{64}|(04)?[0-9a-f]{128})` "a whole address, hash or key in hex" }}
  {{- end }}
  {{- with $form }}
    {{- $pattern := regexMatch "^(list|set) of" $type | ternary `(?i)^(%[1]s)(, *(%[1]s))*$` `(?i)^(%s)$` }}
    {{- if not (regexMatch (printf $pattern (first .)) $text) }}
      {{- fail (printf "%s must be %s." $field (last .)) }}
    {{- end }}
  {{- end }}
  {{- /* The services have the same bound, but would refuse the value only after the upgrade has begun. */}}
  {{- $isZeroOrDays := regexMatch `(?i)^(pt?)?0+[a-z]*$|[1-9][0-9]*d` $text }}
  {{- if and (eq $type "duration") (hasSuffix "retention" $name) (not $isZeroOrDays) }}
    {{- $start := now }}
    {{- if (dateModify (lower $text | trimPrefix "pt") $start).Before (dateModify "1h" $start) }}
      {{- fail (printf "%s must be at least 1h." $field) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
