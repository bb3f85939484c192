{{- define "superblock.name" -}}
{{ .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* A StatefulSet's name may have 52 characters, so the prefix leaves room for the service's name. */}}
{{- define "superblock.fullname" -}}
{{- $name := include "superblock.name" . }}
{{- $full := contains $name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $name) }}
{{- .Values.fullnameOverride | default $full | trunc 32 | trimSuffix "-" }}
{{- end }}

{{/* The next three take (list $ "slot-service"). An empty name stands for the whole release. */}}
{{- define "superblock.selector" -}}
app.kubernetes.io/name: {{ include "superblock.name" (first .) | quote }}
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
{{- with last . }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{- define "superblock.labels" -}}
helm.sh/chart: {{ (first .).Chart.Name }}-{{ (first .).Chart.Version | replace "+" "_" }}
app.kubernetes.io/version: {{ (first .).Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ (first .).Release.Service }}
{{ include "superblock.selector" . }}
{{- end }}

{{- define "superblock.metadata" -}}
metadata:
  name: {{ list (include "superblock.fullname" (first .)) (last .) | compact | join "-" }}
  labels: {{- include "superblock.labels" . | nindent 4 }}
{{- end }}

{{/* The Secret and the key that hold an entry, in JSON: (list $ "l1-url"). */}}
{{- define "superblock.key" -}}
{{- $keys := (first .).Values.keys }}
{{- $secret := $keys.existingSecret | default (printf "%s-keys" (include "superblock.fullname" (first .))) }}
{{- mergeOverwrite (dict "name" $secret "key" (last .)) (get $keys.from (last .) | default dict) | toJson }}
{{- end }}

{{/* The part of a pod's spec that all pods share: (list $ <values like defaults>). */}}
{{- define "superblock.pod" -}}
serviceAccountName: {{ include "superblock.fullname" (first .) }}
automountServiceAccountToken: false
# Kubernetes would add variables such as SUPERBLOCK_CONSOLE_PORT, which Spring takes for settings.
enableServiceLinks: false
imagePullSecrets: {{ toJson (first .).Values.imagePullSecrets }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{ pick (last .) "priorityClassName" "nodeSelector" "tolerations" "affinity" | toYaml }}
{{- end }}

{{/* The part that all containers share: (list <image> <values like defaults>). */}}
{{- define "superblock.container" -}}
image: {{ first . | quote }}
imagePullPolicy: {{ (last .).image.pullPolicy }}
securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
resources: {{ toJson (last .).resources }}
{{- end }}
