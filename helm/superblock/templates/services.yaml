{{- range $name, $service := include "superblock.services" . | fromJson }}
{{- $fullname := include "superblock.nameOf" (list $ $name) }}
{{- $metadata := include "superblock.metadata" (list $ $name) }}
{{- $selector := include "superblock.selector" (list $ $name) | fromYaml }}
{{- $gateway := eq $name "p2p-gateway" }}
{{- /* superblock-service elects a leader, so its successor may start beside it. */}}
{{- $alone := and .single (ne $name "superblock-service") }}
{{- $devnet := eq $name "devnet" }}
{{- $image := include "superblock.image" (list $ .) }}
{{- $config := deepCopy .config }}
{{- $secrets := dict }}
{{- if not $devnet }}
{{- include "superblock.moveSecrets" (list "" $config $secrets) }}
{{- include "superblock.movedSecrets" (list $ $name $secrets) }}
---
apiVersion: v1
kind: ConfigMap
{{ $metadata }}
data:
  # JSON quotes every address. In YAML, Spring would read 0x... as a number.
  config.yml: | {{- toPrettyJson $config | nindent 4 }}
{{- end }}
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
{{- /* A StatefulSet stops the old pod before it starts the new one. */}}
kind: {{ if or $alone $gateway }}StatefulSet{{ else }}Deployment{{ end }}
{{ $metadata }}
spec:
  replicas: {{ .replicas }}
  {{- if or $alone $gateway }}
  serviceName: {{ $fullname }}
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: { partition: {{ if .hold }}{{ .replicas }}{{ else }}0{{ end }} }
  {{- else }}
  strategy: { type: RollingUpdate, rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } }
  {{- end }}
  selector: { matchLabels: {{ toJson $selector }} }
  template:
    metadata:
      labels: {{- merge (include "superblock.labels" (list $ $name) | fromYaml) .podLabels | toYaml | nindent 8 }}
      annotations: {{ merge (dict "checksum/config" (toJson .config | sha256sum)) .podAnnotations | toJson }}
    spec: {{- include "superblock.pod" (list $ .) | nindent 6 }}
      serviceAccountName: {{ include "superblock.fullname" $ }}
      terminationGracePeriodSeconds: 55
      topologySpreadConstraints:
        {{- $hosts := dict "maxSkew" 1 "topologyKey" "kubernetes.io/hostname" "whenUnsatisfiable" "ScheduleAnyway" }}
        {{- range .topologySpreadConstraints | default (list $hosts) }}
        - {{ set . "labelSelector" (.labelSelector | default (dict "matchLabels" $selector)) | toJson }}
        {{- end }}
      {{- if $gateway }}
      # The gateway refuses an identity file that its group can read, and Kubernetes mounts files that way.
      initContainers:
        - name: identity {{- include "superblock.container" (list $image .) | nindent 10 }}
          workingDir: /var/lib/superblock
          volumeMounts:
            - { name: data, mountPath: /var/lib/superblock }
          {{- if $.Values.p2p.identitiesSecret }}
            - { name: identities, mountPath: /etc/superblock/identities, readOnly: true }
          command: [sh, -c, 'install -m 600 "/etc/superblock/identities/$HOSTNAME.key" identity.key']
          {{- else }}
          command: [sh, -c, "[ ! -e identity.key ] || chmod 600 identity.key"]
          {{- end }}
      {{- end }}
      containers:
        - name: {{ .module }} {{- include "superblock.container" (list $image .) | nindent 10 }}
          env:
            {{- $c1 := "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.25 -XX:ReservedCodeCacheSize=240m " }}
            - { name: JAVA_TOOL_OPTIONS, value: {{ print (ternary "" $c1 .optimizingCompiler) .jvmOptions | quote }} }
            {{- if or $gateway .opStack }}
            - name: POD_INDEX
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } }
            {{- end }}
            {{- range $variable, $entry := .variables }}
            - { name: {{ $variable }}, valueFrom: { secretKeyRef: {{ include "superblock.key" (list $ $entry) }} } }
            {{- end }}
            {{- include "superblock.movedVariables" (list $ $name $secrets) | indent 12 }}
            {{- with .extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - { name: http, containerPort: 8080, protocol: TCP }
            {{- if $gateway }}
            - { name: p2p, containerPort: 9000, protocol: TCP }
            {{- else if .opStack }}
            - { name: engine, containerPort: 8551, protocol: TCP }
            {{- end }}
          {{- if not $alone }}
          # The pod serves on until every node and ingress sends new requests to the other replicas.
          lifecycle: { preStop: { exec: { command: [sleep, "10"] } } }
          {{- end }}
          {{- $started := $devnet | ternary "/api/v1/network/readiness" "/actuator/health/liveness" }}
          startupProbe:
            { httpGet: { path: {{ $started }}, port: http }, periodSeconds: 3, timeoutSeconds: 3, failureThreshold: 100 }
          livenessProbe: { httpGet: { path: /actuator/health/liveness, port: http }, timeoutSeconds: 3 }
          # The replicas share one Postgres, so a short stall there must not take them all out of service.
          readinessProbe:
            httpGet: { path: /actuator/health/readiness, port: http }
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 10
          volumeMounts:
            {{- if not $devnet }}
            - { name: config, mountPath: /etc/superblock/config, readOnly: true }
            {{- end }}
            - { name: tmp, mountPath: /tmp }
            {{- if .files }}
            - { name: keys, mountPath: /etc/superblock/keys, readOnly: true }
            {{- end }}
            {{- if or $gateway $devnet .chain }}
            - { name: data, mountPath: /var/lib/superblock }
            {{- end }}
            {{- with .extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        {{- if not $devnet }}
        - { name: config, configMap: { name: {{ $fullname }} } }
        {{- end }}
        # The JVM unpacks native libraries here.
        - { name: tmp, emptyDir: { sizeLimit: 512Mi } }
        {{- with .files }}
        - {{ include "superblock.keysVolume" (list $ "keys" .) }}
        {{- end }}
        {{- if $devnet }}
        - { name: data, emptyDir: {} }
        {{- else if and $gateway $.Values.p2p.identitiesSecret }}
        - { name: identities, secret: { secretName: {{ $.Values.p2p.identitiesSecret }}, defaultMode: 0440 } }
        {{- end }}
        {{- with .extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
{{- if or $gateway .chain }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
        {{- with $gateway | ternary $.Values.p2p.storageClass (dig (.chain | default "") "storageClass" "" $.Values.rollups) }}
        storageClassName: {{ . }}
        {{- end }}
{{- end }}
{{- range $member := until (dig "opStack" "members" 0 . | int) }}
---
# Each op-node has its own sequencer. This address outlives the pod, so op-node waits for no DNS cache.
apiVersion: v1
kind: Service
{{ include "superblock.metadata" (list $ (printf "%s-%d" $name $member)) }}
spec:
  # The pod forwards op-node's calls before it is ready, and the rollup makes no block without them.
  publishNotReadyAddresses: true
  selector: {{ merge (dict "apps.kubernetes.io/pod-index" (toString $member)) $selector | toJson }}
  ports:
    - { name: engine, port: 8551, targetPort: engine, protocol: TCP }
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
{{- end }}
{{- if $gateway }}
---
apiVersion: v1
kind: Service
{{ include "superblock.metadata" (list $ "p2p") }}
  annotations: {{ toJson $.Values.p2p.service.annotations }}
spec:
  type: {{ $.Values.p2p.service.type }}
  # A gateway becomes ready once it has peers, so they must reach it before.
  publishNotReadyAddresses: true
  selector: {{ toJson $selector }}
  ports: [{ name: p2p, port: 9000, targetPort: p2p, protocol: TCP }]
{{- end }}
{{- if gt (int .replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ $metadata }}
spec: { maxUnavailable: 1, selector: { matchLabels: {{ toJson $selector }} } }
{{- end }}
{{- end }}
