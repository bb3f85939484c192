{{- /* Refuses the mistakes that values.schema.json cannot see. This file renders nothing. */}}
{{- if eq (toString .Values.enabled) "false" }}
  {{- fail "enabled=false works only in a parent chart whose dependency has it as its condition." }}
{{- end }}
{{- $types := include "superblock.settingTypes" . | fromJson }}
{{- range include "superblock.scalars" (list "" (omit .Values "global")) | splitList "\n" | compact }}
  {{- $scalar := fromJsonArray . }}
  {{- $field := first $scalar | trimPrefix "." }}
  {{- $value := last $scalar }}
  {{- /* Helm holds numbers as floats, which are exact only below 2^53. */}}
  {{- if and (kindIs "float64" $value) (ge (float64 $value) 9007199254740992.0) }}
    {{- fail (printf "%s is too large for Helm, which would round it. Put an amount in quotes." $field) }}
  {{- end }}
  {{- if regexMatch `^(defaults|services\.[^.]+)\.config\.` $field }}
    {{- include "superblock.checkSetting" (list $types $field $value) }}
  {{- end }}
  {{- /* The schema does not check URLs, because its errors quote the value, which may hold a secret. */}}
  {{- $form := list }}
  {{- if regexMatch `^rollups\..*\.(engine|verifier|trustedNode|planningNode|node)$|^audit\.rollups\[` $field }}
    {{- $form = list `^https?://\S+$` "a URL such as http://host:8545" }}
  {{- else if regexMatch `^rollups\..*\.sequencerUrl$` $field }}
    {{- $form = list `^https?://[^/?#@\s]+/?$` "http(s)://host:port and nothing more" }}
  {{- else if regexMatch `^rollups\..*\.explorer$` $field }}
    {{- $form = list `^https?://[^?#@\s]+$` "a public URL without a login or a query" }}
  {{- else if eq $field "postgres.url" }}
    {{- $advice := "postgresql://host:port/database. Put the login into postgres-username and postgres-password" }}
    {{- $form = list `^(postgresql://[^/\s@]+/[^/?@\s]+(\?\S+)?)?$` $advice }}
  {{- end }}
  {{- with $form }}
    {{- if not (regexMatch (first .) $value) }}{{ fail (printf "%s must be %s." $field (last .)) }}{{ end }}
  {{- end }}
{{- end }}

{{- $network := .Values.network }}
{{- if and $network.genesis (toDate "2006-01-02T15:04:05Z" $network.genesis).IsZero }}
  {{- fail "network.genesis is not a date and time that exists." }}
{{- end }}
{{- range list (list "scpTimer" "sealCutover") (list "sealCutover" "slotDuration") }}
  {{- $start := now }}
  {{- if not ((dateModify (get $network (first .)) $start).Before (dateModify (get $network (last .)) $start)) }}
    {{- fail (printf "network.%s must be shorter than network.%s." (first .) (last .)) }}
  {{- end }}
{{- end }}
{{- if gt (int .Values.kafka.topics.minInsyncReplicas) (int .Values.kafka.topics.replicationFactor) }}
  {{- fail "kafka.topics.minInsyncReplicas must not exceed kafka.topics.replicationFactor." }}
{{- end }}
{{- range include "superblock.kafkaPorts" . | fromJsonArray }}
  {{- if or (lt (atoi .) 1) (gt (atoi .) 65535) }}
    {{- fail "kafka.bootstrapServers needs ports from 1 to 65535." }}
  {{- end }}
{{- end }}
{{- if hasKey .Values.rollups (int64 .Values.l1.chainId | toString) }}
  {{- fail "l1.chainId must not be the chain ID of one of the rollups." }}
{{- end }}
