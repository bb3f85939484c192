{{- if .Values.checks.secrets }}{{ include "superblock.requireKeys" . }}{{ end }}
{{- with .Values.keys.values }}
{{- if $.Values.keys.existingSecret }}{{ fail "Set keys.values or keys.existingSecret, not both." }}{{ end }}
apiVersion: v1
kind: Secret
{{ include "superblock.metadata" (list $ "keys") }}
data:
  {{- range $entry, $value := . }}
  {{ quote $entry }}: {{ b64enc $value | quote }}
  {{- end }}
{{- end }}
