{{- if .Values.audit.rollups }}
{{- if not .Values.l1.settlement }}{{ fail "audit.rollups needs l1.settlement." }}{{ end }}
{{- $cli := include "superblock.cli" . | fromJson }}
{{- $metadata := include "superblock.metadata" (list . "audit") }}
{{- $selector := include "superblock.selector" (list . "audit") | fromYaml }}
{{- $secrets := dict }}
{{- $rollups := list }}
{{- range .Values.audit.rollups }}
  {{- $rollup := dict "url" . }}
  {{- include "superblock.moveSecrets" (list "audit" $rollup $secrets) }}
  {{- /* Kubernetes expands $(NAME) in an argument. */}}
  {{- $rollups = append $rollups (regexReplaceAll `^\$\{(.*)\}$` $rollup.url "$$(${1})") }}
{{- end }}
{{- include "superblock.movedSecrets" (list . "audit" $secrets) }}
---
apiVersion: v1
kind: Service
{{ $metadata }}
    superblock.network/metrics: "true"
spec:
  selector: {{ toJson $selector }}
  ports: [{ name: http, port: 8080, targetPort: http, protocol: TCP }]
---
apiVersion: apps/v1
kind: Deployment
{{ $metadata }}
spec:
  replicas: {{ min 1 (int $cli.replicas) }}
  strategy: { type: RollingUpdate, rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } }
  selector: { matchLabels: {{ toJson $selector }} }
  template:
    metadata:
      {{- $labels := include "superblock.labels" (list . "audit") | fromYaml }}
      labels: {{- merge $labels $cli.podLabels | toYaml | nindent 8 }}
      annotations: {{ merge (dict "checksum/config" (toJson $secrets | sha256sum)) $cli.podAnnotations | toJson }}
    spec: {{- include "superblock.pod" (list . $cli) | nindent 6 }}
      serviceAccountName: {{ include "superblock.fullname" . }}
      containers:
        - name: audit
          {{- include "superblock.container" (list (include "superblock.image" (list . $cli)) $cli) | nindent 10 }}
          args:
            - audit
            - --follow
            - --port=8080
            - --settlement={{ .Values.l1.settlement }}
            - --from-l1-block={{ max (int64 .Values.l1.deployedAt) (int64 .Values.audit.fromL1Block) }}
            - --lag-timeout={{ .Values.audit.lagTimeout }}
            {{- range .Values.audit.tokens }}
            - {{ print "--token=" . | quote }}
            {{- end }}
            {{- range $rollups }}
            - {{ print "--rollup=" . | quote }}
            {{- end }}
          env:
            - { name: JAVA_TOOL_OPTIONS, value: "-XX:MaxRAMPercentage=66 -XX:+ExitOnOutOfMemoryError" }
            - name: SUPERBLOCK_L1
              valueFrom: { secretKeyRef: {{ include "superblock.key" (list . "audit-l1-url") }} }
            {{- include "superblock.movedVariables" (list . "audit" $secrets) | indent 12 }}
          ports: [{ name: http, containerPort: 8080, protocol: TCP }]
          readinessProbe: { httpGet: { path: /actuator/prometheus, port: http } }
          volumeMounts: [{ name: tmp, mountPath: /tmp }]
      volumes: [{ name: tmp, emptyDir: { sizeLimit: 64Mi } }]
{{- end }}
