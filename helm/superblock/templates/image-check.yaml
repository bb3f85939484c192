{{- $services := include "superblock.services" . | fromJson }}
{{- $programs := values $services }}
{{- if or .Values.audit.rollups (and .Values.kafka.topics.create (hasKey $services "slot-service")) }}
  {{- $programs = append $programs (include "superblock.cli" . | fromJson) }}
{{- end }}
{{- $policies := dict }}
{{- range $programs }}
  {{- $image := include "superblock.image" (list $ .) }}
  {{- $_ := set $policies $image (append (get $policies $image | default list) .image.pullPolicy) }}
{{- end }}
{{- if include "superblock.clients" (list . $services) | fromJson }}
  {{- $_ := set $policies .Values.geth.image (list "IfNotPresent") }}
{{- end }}
{{- if $policies }}
# A StatefulSet stops its pod before it pulls the new image. So this Job starts every image first.
apiVersion: batch/v1
kind: Job
{{ include "superblock.hook" (list . "image-check" "pre-upgrade" 0) }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ int .Values.checks.imagePullSeconds }}
  template:
    metadata:
      {{- $labels := include "superblock.labels" (list . "image-check") | fromYaml }}
      labels: {{- merge $labels .Values.defaults.podLabels | toYaml | nindent 8 }}
      annotations: {{ toJson .Values.defaults.podAnnotations }}
    spec: {{- include "superblock.pod" (list . .Values.defaults) | nindent 6 }}
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        {{- $resources := dict "requests" (dict "cpu" "1m" "memory" "8Mi") "limits" (dict "memory" "64Mi") }}
        {{- range $number, $image := keys $policies | sortAlpha }}
        {{- range get $policies $image | uniq | sortAlpha }}
        {{- $container := list $image (dict "image" (dict "pullPolicy" .) "resources" $resources) }}
        - name: image-{{ $number }}-{{ lower . }} {{- include "superblock.container" $container | nindent 10 }}
          command: [sh, -c, "exit 0"]
        {{- end }}
        {{- end }}
{{- end }}
