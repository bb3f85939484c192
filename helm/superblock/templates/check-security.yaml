{{- /* Refuses a release that is open to others, unless a value under `insecure` allows it. */}}
{{- $services := include "superblock.services" . | fromJson }}
{{- /* `helm upgrade --reuse-values` brings no defaults for values that are new. */}}
{{- $insecure := .Values.insecure | default dict }}
{{- $kafka := .Values.kafka }}
{{- $isPublisher := hasKey $services "slot-service" }}

{{- /* Kafka is shared if a rollup's sequencer runs elsewhere, or if our sequencer's publisher does. */}}
{{- $shared := "" }}
{{- range $chain, $rollup := .Values.rollups }}
  {{- if and $rollup.sequencerUrl $kafka.bootstrapServers }}
    {{- $shared = printf "rollups.%s.sequencerUrl names another team's sequencer" $chain }}
  {{- else if and (hasKey $services (print "sequencer-" $chain)) (not $isPublisher) }}
    {{- $shared = printf "The sequencer of %s joins another team's network" $chain }}
  {{- end }}
{{- end }}
{{- if and $shared (not $insecure.sharedKafka) }}
  {{- $need := "" }}
  {{- if not (or (eq $kafka.protocol "SASL_SSL") (and (eq $kafka.protocol "SSL") $kafka.clientCertificate)) }}
    {{- $need = "logins and TLS. Set kafka.protocol=SASL_SSL, or SSL with kafka.clientCertificate=true" }}
  {{- else if and $isPublisher $kafka.topics.create (not $kafka.topics.acls) }}
    {{- $need = "ACLs. Set kafka.topics.acls=true, or kafka.topics.create=false if you manage topics and ACLs" }}
  {{- end }}
  {{- with $need }}
    {{- fail (printf "%s, so Kafka needs %s. To accept the risk, set insecure.sharedKafka=true." $shared .) }}
  {{- end }}
{{- end }}

{{- if .Values.ingress.enabled }}
  {{- range $name, $service := $services }}
    {{- $profile := regexMatch `(?i)profile"(:|,"value":)"devnet"` (list .config .extraEnv | toJson) }}
    {{- if and (or (eq $name "devnet") $profile) (not $insecure.publicDevnet) }}
      {{- $why := $profile | ternary (print $name " has the security profile devnet") "this is the trial network" }}
      {{- $advice := "To accept the risk, set insecure.publicDevnet=true." }}
      {{- fail (printf "ingress.enabled would make anybody an admin, because %s. %s" $why $advice) }}
    {{- end }}
  {{- end }}
  {{- range $rule := .Values.ingress.hosts }}
    {{- $covered := $insecure.ingressWithoutTls }}
    {{- $wildcard := regexReplaceAll `^[^.]*` $rule.host "*" }}
    {{- /* An entry without hosts stands for all of them. */}}
    {{- range $.Values.ingress.tls }}
      {{- if or (not .hosts) (has $rule.host .hosts) (has $wildcard .hosts) }}{{ $covered = true }}{{ end }}
    {{- end }}
    {{- if not $covered }}
      {{- $advice := "To accept the risk, set insecure.ingressWithoutTls=true." }}
      {{- fail (printf "ingress.tls does not list %s, so API keys would travel in the clear. %s" $rule.host $advice) }}
    {{- end }}
  {{- end }}
{{- end }}
