{{/* Creates the topics that are missing, as the services themselves would. */}}
{{- define "superblock.topicScript" -}}
{{- $topics := .Values.kafka.topics -}}
set -euo pipefail
umask 077
login=client.properties
{
  echo "security.protocol={{ .Values.kafka.protocol }}"
  {{- if contains "SASL" .Values.kafka.protocol }}
  echo "sasl.mechanism={{ .Values.kafka.saslMechanism }}"
  echo "sasl.jaas.config=$SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG"
  {{- end }}
  {{- if contains "SSL" .Values.kafka.protocol }}
  echo "$SPRING_KAFKA_SSL_TRUSTSTORECERTIFICATES" > ca.pem
  printf '%s\n' ssl.truststore.type=PEM ssl.truststore.location=ca.pem
  {{- if .Values.kafka.clientCertificate }}
  printf '%s\n' "$SPRING_KAFKA_SSL_KEYSTOREKEY" "$SPRING_KAFKA_SSL_KEYSTORECERTIFICATECHAIN" > client.pem
  printf '%s\n' ssl.keystore.type=PEM ssl.keystore.location=client.pem
  {{- end }}
  {{- end }}
} > "$login"

create() {
  local name=$1 partitions=$2
  shift 2
  /opt/kafka/bin/kafka-topics.sh --bootstrap-server "$BOOTSTRAP_SERVERS" --command-config "$login" \
    --create --if-not-exists --topic "$name" --partitions "$partitions" \
    --replication-factor {{ $topics.replicationFactor }} \
    --config min.insync.replicas={{ $topics.minInsyncReplicas }} "$@"
}

{{ $retention := mul $topics.retentionDays 86400000 -}}
{{- $deadLetterRetention := mul $topics.deadLetterRetentionDays 86400000 -}}
{{- $slotRetention := mul $topics.slotRetentionGiB 1073741824 -}}
{{- range .Files.Get "files/topics.yaml" | fromYamlArray }}
{{- $partitions := get $topics.partitions .name | default .partitions }}
create {{ .name }} {{ $partitions }} --config cleanup.policy=delete {{ if eq .name "sbcp.slot" }}--config retention.ms=-1 --config retention.bytes={{ $slotRetention }}{{ else }}--config retention.ms={{ $retention }} --config max.decompressed.message.bytes=1024{{ end }} --config max.message.bytes={{ .maxMessageBytes | int64 }} --config unclean.leader.election.enable=false
create {{ .name }}.dlt 1 --config cleanup.policy=compact,delete --config retention.ms={{ $deadLetterRetention }} --config max.message.bytes={{ add (.maxMessageBytes | int64) 65536 }}
{{- end }}
{{- if $topics.acls }}
{{ include "superblock.aclScript" . }}
{{- end }}
{{- end }}

{{/* Each Kafka user may describe all topics, read and write its own, and write the dead letters of those it reads. */}}
{{- define "superblock.aclScript" -}}
{{- $topics := .Files.Get "files/topics.yaml" | fromYamlArray -}}
{{- $network := .Values.network.id -}}
{{- $users := dict -}}
{{- range list "slot-service" "xt-queue-service" "block-store-service" "superblock-service" "p2p-gateway" -}}
{{- $_ := set $users . (list .) }}{{ end -}}
{{- $sequencers := list -}}
{{- range $chain, $_ := .Values.rollups }}{{ $sequencers = append $sequencers (print "sequencer-" $chain) }}{{ end -}}
{{- with $sequencers }}{{ $_ := set $users "sequencer" . }}{{ end -}}
allow() {
  local operation=$1
  shift
  /opt/kafka/bin/kafka-acls.sh --bootstrap-server "$BOOTSTRAP_SERVERS" --command-config "$login" \
    --add --operation "$operation" "$@"
}

{{ range $role, $names := $users -}}
{{- $who := "" -}}
{{- range $names }}{{ $who = printf "%s --allow-principal User:%s" $who . }}{{ end -}}
{{- $see := "" }}{{ $write := "" }}{{ $read := "" -}}
{{- range $topics -}}
{{- $see = printf "%s --topic %s --topic %s.dlt" $see .name .name -}}
{{- if has $role .writers }}{{ $write = printf "%s --topic %s" $write .name }}{{ end -}}
{{- if has $role .readers }}{{ $read = printf "%s --topic %s" $read .name }}{{ $write = printf "%s --topic %s.dlt" $write .name }}{{ end -}}
{{- end -}}
allow Describe{{ $who }}{{ $see }}
allow Write{{ $who }}{{ $write }}
allow Read{{ $who }}{{ $read }}
{{- if has $role (list "slot-service" "sequencer") }}
{{- range $names }}
allow Read --allow-principal User:{{ . }} --resource-pattern-type prefixed --group {{ $network }}-{{ . }}-
{{- end }}
{{- end }}
{{ end }}
{{- end }}
