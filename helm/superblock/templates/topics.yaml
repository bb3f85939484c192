{{- define "superblock.topicsPod" -}}
metadata:
  labels: {{- include "superblock.labels" (list . "topics") | nindent 4 }}
spec: {{- include "superblock.pod" (list . .Values.defaults) | nindent 2 }}
  restartPolicy: OnFailure
  containers:
    - name: topics {{- include "superblock.container" (list .Values.kafka.topics.image .Values.defaults) | nindent 6 }}
      command:
        - bash
        - -c
        - | {{- include "superblock.topicScript" . | nindent 10 }}
      env:
        - { name: BOOTSTRAP_SERVERS, value: {{ quote .Values.kafka.bootstrapServers }} }
        - { name: LOG_DIR, value: /tmp }
        {{- range $variable, $entry := include "superblock.kafkaLogin" (list . "admin") | fromYaml }}
        - { name: {{ $variable }}, valueFrom: { secretKeyRef: {{ include "superblock.key" (list $ $entry) }} } }
        {{- end }}
      workingDir: /tmp
      volumeMounts: [{ name: tmp, mountPath: /tmp }]
  volumes: [{ name: tmp, emptyDir: { sizeLimit: 64Mi } }]
{{- end }}

{{- /* A post-install hook would never run: `helm install --wait` waits for services that wait for the topics. */}}
{{- if and .Values.kafka.topics.create (hasKey (include "superblock.services" . | fromJson) "slot-service") }}
{{- $pod := include "superblock.topicsPod" . }}
apiVersion: batch/v1
kind: Job
metadata:
  # Kubernetes cannot change a Job, so each change gets a new name.
  name: {{ include "superblock.fullname" . }}-topics-{{ sha256sum $pod | trunc 8 }}
  labels: {{- include "superblock.labels" (list . "topics") | nindent 4 }}
spec:
  backoffLimit: 20
  template: {{- $pod | nindent 4 }}
{{- end }}
