{{- $services := include "superblock.services" . | fromJson }}
{{- $url := printf "http://%s-%%s:8080" (include "superblock.fullname" .) }}
apiVersion: v1
kind: Pod
{{ include "superblock.metadata" (list . "test") }}
  annotations: { helm.sh/hook: test, helm.sh/hook-delete-policy: before-hook-creation }
spec: {{- include "superblock.pod" (list . .Values.defaults) | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: test {{- include "superblock.container" (list .Values.test.image .Values.defaults) | nindent 6 }}
      command:
        - sh
        - -c
        - | {{- .Files.Get "files/test.sh" | trim | nindent 10 }}
      env:
        - name: READINESS
          value: >-
            {{- range $name, $_ := $services }}
            {{ printf $url $name }}/{{ eq $name "devnet" | ternary "api/v1/network" "actuator/health" }}/readiness
            {{- end }}
        {{- if $services.devnet }}
        - { name: QUEUE, value: {{ printf $url "devnet" | quote }} }
        {{- else if .Values.test.xt }}
        {{- if not (hasKey $services "xt-queue-service") }}{{ fail "test.xt needs xt-queue-service." }}{{ end }}
        - { name: QUEUE, value: {{ printf $url "xt-queue-service" | quote }} }
        - { name: XT, value: {{ quote .Values.test.xt }} }
        - { name: API_KEY, valueFrom: { secretKeyRef: {{ include "superblock.key" (list . "test-api-key") }} } }
        {{- end }}
