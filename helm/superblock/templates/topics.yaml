{{- $services := include "superblock.services" . | fromJson }}
{{- if and .Values.kafka.topics.create (hasKey $services "slot-service") }}
{{- $kafka := .Values.kafka }}
{{- $topics := $kafka.topics }}
{{- $name := include "superblock.nameOf" (list . "topics") }}
{{- $hook := include "superblock.hook" (list . "topics" "pre-install,pre-upgrade" 1) }}
{{- $cli := include "superblock.cli" . | fromJson }}
{{- if and $topics.users (not (and (contains "SASL" $kafka.protocol) (hasPrefix "SCRAM" $kafka.saslMechanism))) }}
  {{- fail "kafka.topics.users needs a kafka.protocol with SASL, and a kafka.saslMechanism with SCRAM." }}
{{- end }}

{{- /* A user that runs elsewhere, such as another team's sequencer, is created only if its entry exists. */}}
{{- $entries := include "superblock.kafkaLogin" (list . "admin") | fromYaml | values | sortAlpha }}
{{- $optional := list }}
{{- if $topics.users }}
  {{- $users := list "slot-service" "xt-queue-service" "block-store-service" "superblock-service" "p2p-gateway" }}
  {{- range $chain, $_ := .Values.rollups }}{{ $users = append $users (print "sequencer-" $chain) }}{{ end }}
  {{- range $users }}
    {{- $entries = append $entries (print . ".jaas") }}
    {{- if not (dig . "variables" "SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG" "" $services) }}
      {{- $optional = append $optional (print . ".jaas") }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Helm applies the chart's own Secret after the hooks, so the Job reads a copy of its entries. */}}
{{- $volume := include "superblock.keysVolume" (list . "keys" $entries) | fromJson }}
{{- $copy := dict }}
{{- range $volume.projected.sources }}
  {{- $item := first .secret.items }}
  {{- if has $item.path $optional }}{{ $_ := set .secret "optional" true }}{{ end }}
  {{- if and (hasKey $.Values.keys.values $item.key) (eq .secret.name (include "superblock.nameOf" (list $ "keys"))) }}
    {{- $_ := set $copy $item.key (get $.Values.keys.values $item.key | b64enc) }}
    {{- $_ := set .secret "name" $name }}
  {{- end }}
{{- end }}
{{- with $copy }}
---
apiVersion: v1
kind: Secret
{{ $hook }}
data: {{ toJson . }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
{{ $hook }}
data: {{- include "superblock.kafkaAdmin" . | nindent 2 }}
{{- if .Values.networkPolicy.enabled }}
---
# The release's policy does not exist yet, or still has Kafka's old ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ $hook }}
spec:
  podSelector:
    matchLabels: {{- include "superblock.selector" (list . "topics") | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    - ports:
        - { port: 53, protocol: UDP }
        {{- $ports := include "superblock.kafkaPorts" . | fromJsonArray }}
        {{- range concat (list 53) $ports (include "superblock.listedPorts" . | fromJsonArray) }}
        - { port: {{ . }}, protocol: TCP }
        {{- end }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
{{- /* A failed Job stays for an hour, so that the operator can read its log. */}}
{{ include "superblock.hook" (list . "topics" "pre-install,pre-upgrade" 2) | trimSuffix ",hook-failed" }}
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 3
  activeDeadlineSeconds: 280
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      {{- $labels := include "superblock.labels" (list . "topics") | fromYaml }}
      labels: {{- merge $labels $cli.podLabels | toYaml | nindent 8 }}
      annotations: {{ toJson $cli.podAnnotations }}
    spec: {{- include "superblock.pod" (list . $cli) | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: topics
          {{- include "superblock.container" (list (include "superblock.image" (list . $cli)) $cli) | nindent 10 }}
          args:
            - topics
            - --kafka={{ $kafka.bootstrapServers }}
            - --kafka-config=/etc/superblock/config/admin.properties
            - --replication-factor={{ int $topics.replicationFactor }}
            - --min-insync-replicas={{ int $topics.minInsyncReplicas }}
            - --retention-days={{ int $topics.retentionDays }}
            - --slot-retention-gib={{ int $topics.slotRetentionGiB }}
            - --dead-letter-retention-days={{ int $topics.deadLetterRetentionDays }}
            - --partitions={{ int .Values.network.partitions }}
            {{- if $topics.acls }}
            - --acls={{ .Values.network.id }}
            - --rollup-quota-mib={{ int $topics.rollupQuotaMiB }}
            {{- end }}
            {{- if $topics.users }}
            - --users=/etc/superblock/keys
            {{- end }}
            {{- range $chain, $_ := .Values.rollups }}
            - --rollup={{ $chain }}
            {{- end }}
          volumeMounts:
            - { name: config, mountPath: /etc/superblock/config, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            {{- if $entries }}
            - { name: keys, mountPath: /etc/superblock/keys, readOnly: true }
            {{- end }}
      volumes:
        - { name: config, configMap: { name: {{ $name }} } }
        - { name: tmp, emptyDir: { sizeLimit: 64Mi } }
        {{- if $entries }}
        - {{ toJson $volume }}
        {{- end }}
{{- end }}
