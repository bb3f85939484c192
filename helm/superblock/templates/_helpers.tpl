{{- define "superblock.name" -}}
{{ .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* Cuts a name to a length: (list <name> 32). A hash keeps two long names apart. */}}
{{- define "superblock.shorten" -}}
{{- if le (len (first .)) (last .) }}{{ first . }}
{{- else }}{{ first . | trunc (sub (last .) 7 | int) | trimAll "-." }}-{{ first . | sha256sum | trunc 6 }}
{{- end }}
{{- end }}

{{- define "superblock.fullname" -}}
{{- $name := include "superblock.name" . }}
{{- $full := contains $name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $name) }}
{{- include "superblock.shorten" (list (.Values.fullnameOverride | default $full) 32) }}
{{- end }}

{{/*
The name of a part: (list $ "slot-service"). It has at most 52 characters, because Kubernetes adds 11 to a
StatefulSet's name for the label controller-revision-hash.
*/}}
{{- define "superblock.nameOf" -}}
{{- $maxLength := sub 51 (len (last .)) | int }}
{{- $prefix := include "superblock.shorten" (list (include "superblock.fullname" (first .)) $maxLength) }}
{{- list $prefix (last .) | compact | join "-" }}
{{- end }}

{{/* The HTTP address of a service: (list $ "console"). */}}
{{- define "superblock.url" -}}
http://{{ include "superblock.nameOf" . }}:8080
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
  name: {{ include "superblock.nameOf" . }}
  labels: {{- include "superblock.labels" . | nindent 4 }}
{{- end }}

{{/*
The metadata of a hook: (list $ "topics" "pre-upgrade" <weight>). Helm deletes it when the hooks have ended.
Hooks run before the release's ServiceAccount exists, so their pods use the namespace's default one.
*/}}
{{- define "superblock.hook" -}}
{{ include "superblock.metadata" (slice . 0 2) }}
  annotations:
    helm.sh/hook: {{ index . 2 }}
    helm.sh/hook-weight: {{ index . 3 | quote }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed
{{- end }}

{{/* The image of a service or of the command line: (list $ <values like defaults, with a module>). */}}
{{- define "superblock.image" -}}
{{- $image := (last .).image }}
{{- list $image.registry ($image.repository | default (print "superblock-" (last .).module)) | compact | join "/" }}
{{- with $image.digest }}@{{ . }}{{ else }}:{{ $image.tag | default (first .).Chart.AppVersion }}{{ end }}
{{- end }}

{{/* The values of the pods that run the command line, in JSON. */}}
{{- define "superblock.cli" -}}
{{ mergeOverwrite (deepCopy .Values.defaults) (deepCopy .Values.cli) (dict "module" "cli") | toJson }}
{{- end }}

{{/* The part of a pod's spec that all pods share: (list $ <values like defaults>). */}}
{{- define "superblock.pod" -}}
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

{{/* Returns "true" unless each host of a URL is a Service of the cluster: `name` or `name.namespace.svc`. */}}
{{- define "superblock.leavesCluster" -}}
{{- $hosts := regexReplaceAll `^.*?://([^/?#]*@)?|[/?#].*$` . "" | lower | splitList "," | compact }}
{{- $inside := `^([a-z][-a-z0-9]*|[-a-z0-9.]+\.svc(\.cluster\.local\.?)?|127\.0\.0\.1)(:[0-9]+)?$` }}
{{- $leaves := false }}
{{- range $hosts }}{{ if not (regexMatch $inside .) }}{{ $leaves = true }}{{ end }}{{ end }}
{{- if $leaves }}true{{ end }}
{{- end }}
