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

{{- /* These checks read the merged settings, because a `config` may replace the URLs of the values. */}}
{{- $http := dict }}
{{- range $chain, $rollup := .Values.rollups }}
  {{- $_ := set $http (printf "rollups.%s.sequencerUrl" $chain) $rollup.sequencerUrl }}
{{- end }}
{{- range $name, $service := omit $services "devnet" }}
  {{- $publisher := dig "superblock" "sequencer" "publisher" "" .config }}
  {{- $_ := set $http (print "superblock.sequencer.publisher of " $name) $publisher }}
  {{- $_ := set $http (print "relayer.network of " $name) (dig "relayer" "network" "" .config) }}
  {{- $_ := set $http (print "relayer.queue of " $name) (dig "relayer" "queue" "" .config) }}
  {{- range $chain, $url := dig "relayer" "sequencers" dict .config }}
    {{- $_ := set $http (printf "relayer.sequencers.%s of %s" $chain $name) $url }}
  {{- end }}
  {{- $postgres := dig "superblock" "postgres" "url" "" .config }}
  {{- $isVerified := regexMatch `[?&](?i:sslmode)=verify-(full|ca)(&|$)` $postgres }}
  {{- if and (include "superblock.leavesCluster" $postgres) (not $isVerified) (not $insecure.unverifiedPostgres) }}
    {{- $need := "Add ?sslmode=verify-full&sslrootcert=/etc/superblock/keys/postgres-ca.crt" }}
    {{- $advice := "To accept the risk, set insecure.unverifiedPostgres=true." }}
    {{- fail (printf "postgres.url leaves the cluster, but verifies no certificate. %s. %s" $need $advice) }}
  {{- end }}
{{- end }}
{{- range $field, $url := $http }}
  {{- if and (toString $url | lower | hasPrefix "http://") (not $insecure.plainHttp) }}
    {{- if include "superblock.leavesCluster" $url }}
      {{- $advice := "Use https://. To accept the risk, set insecure.plainHttp=true." }}
      {{- fail (printf "%s leaves the cluster over plain HTTP. %s" $field $advice) }}
    {{- end }}
  {{- end }}
{{- end }}
