{{/* A service's Spring configuration, before its `config` is merged in and its secrets are moved out. */}}
{{- define "superblock.config" -}}
{{- $values := .root.Values }}
{{- $name := .service.name }}
{{- $own := .service.config.superblock | default dict }}
{{- /* The console and the ingress each add their caller to X-Forwarded-For. */}}
{{- $proxies := list (hasKey .all "console") $values.ingress.enabled | compact | len }}
{{- range $values.ingress.hosts }}{{ if eq $name (.service | default "") }}{{ $proxies = min 1 $proxies }}{{ end }}{{ end }}
superblock:
  security: { keys-file: /etc/superblock/keys/api-keys, limit: { trusted-proxies: {{ $proxies }} } }
  {{- if .database }}
  postgres:
    url: {{ quote $values.postgres.url }}
    {{- if eq $name "p2p-gateway" }}
    schema: p2p_gateway_${POD_INDEX}
    {{- end }}
  {{- end }}
  {{- if eq $name "superblock-service" | and (not (dig "publishing" "signer" "" $own)) }}
  publishing: { key-file: /etc/superblock/keys/publisher.key }
  {{- end }}
  {{- $planning := dict }}
  {{- if eq $name "xt-queue-service" }}{{ range $chain, $rollup := $values.rollups }}
    {{- $node := $rollup.planningNode }}
    {{- if and $rollup.runClients (hasKey $.all "block-store-service") (not $node) }}
      {{- $node = include "superblock.nameOf" (list $.root (print "verifier-" $chain)) | printf "http://%s:8545" }}
    {{- end }}
    {{- with $node }}{{ $_ := set $planning $chain . }}{{ end }}
  {{- end }}{{ end }}
  {{- with $planning }}
  queue: { planning-nodes: {{ toJson . }} }
  {{- end }}
  {{- with get $values.rollups (.service.chain | default "") }}
  sequencer:
    mailbox: {{ required "A rollup's mailbox is empty." .mailbox | quote }}
    data-dir: /var/lib/superblock
    {{- if hasKey $.all "console" }}
    publisher: {{ include "superblock.url" (list $.root "console") }}
    {{- else if not (dig "sequencer" "publisher" "" $own) }}
      {{- fail "Set services.sequencer.config.superblock.sequencer.publisher: this release has no console." }}
    {{- end }}
    {{- if not (dig "sequencer" "coordinator-signer" "" $own) }}
    coordinator-key-file: /etc/superblock/keys/{{ $name }}.coordinator.key
    {{- end }}
    {{- $engine := .engine }}
    {{- if .runClients }}
    {{- $geth := include "superblock.nameOf" (list $.root (print "geth-" $.service.chain)) }}
    {{- $engine = printf "http://%s:8551" $geth }}
    node: http://{{ $geth }}:8545
    {{- end }}
    {{- with $engine }}
    engine: {{ quote . }}
    jwt-secret-file: /etc/superblock/keys/{{ $name }}.jwt
    {{- end }}
    {{- if .opStack }}
    block-time: 2s
    op-stack: { port: 8551 }
    {{- end }}
    {{- with .secondClient }}
    second-client: {{ toJson . }}
    {{- end }}
  {{- end }}
  {{- if .network }}
  identity:
    sender: {{ with .service.chain }}sequencer/{{ . }}{{ else }}{{ $name }}/${HOSTNAME}{{ end }}
    {{- if not (dig "identity" "signer" "" $own) }}
    key-file: /etc/superblock/keys/{{ $name }}.key
    {{- end }}
  {{- range $section := list "network" "l1" }}
  {{ $section }}:
    {{- range $key, $value := index $values $section }}{{ if $value }}
    {{ kebabcase $key }}: {{ toJson $value }}
    {{- end }}{{ end }}
  {{- end }}
  kafka: { create: false }
spring:
  kafka:
    bootstrap-servers: {{ quote $values.kafka.bootstrapServers }}
    security: { protocol: {{ $values.kafka.protocol }} }
    {{- if contains "SSL" $values.kafka.protocol }}
    ssl: { trust-store-type: PEM{{ if $values.kafka.clientCertificate }}, key-store-type: PEM{{ end }} }
    {{- end }}
    {{- if contains "SASL" $values.kafka.protocol }}
    properties: { sasl.mechanism: {{ $values.kafka.saslMechanism }} }
    {{- end }}
  {{- end }}
{{- if eq $name "p2p-gateway" }}
gateway: { identity-file: /var/lib/superblock/identity.key }
{{- end }}
{{- if eq $name "relayer-service" | and (hasKey .all "console") }}
relayer:
  network: {{ include "superblock.url" (list .root "console") }}
  {{- /* Services of this release are called without the console, unless the relayer serves another network. */}}
  {{- if not (dig "relayer" "network" "" .service.config) }}
  {{- if hasKey .all "xt-queue-service" }}
  queue: {{ include "superblock.url" (list .root "xt-queue-service") }}
  {{- end }}
  {{- $sequencers := dict }}
  {{- range $other, $it := .all }}{{ if $it.chain }}
    {{- $_ := set $sequencers $it.chain (include "superblock.url" (list $.root $other)) }}
  {{- end }}{{ end }}
  {{- with $sequencers }}
  sequencers: {{ toJson . }}
  {{- end }}
  {{- end }}
{{- end }}
{{- $verifiers := dict }}
{{- if eq $name "block-store-service" }}{{ range $chain, $rollup := $values.rollups }}
  {{- $engine := $rollup.verifier }}
  {{- if $rollup.runClients }}
    {{- $engine = include "superblock.nameOf" (list $.root (print "verifier-" $chain)) | printf "http://%s:8551" }}
  {{- end }}
  {{- $jwt := printf "/etc/superblock/keys/verifier-%s.jwt" $chain }}
  {{- with $engine }}{{ $_ := set $verifiers $chain (dict "engine" . "jwt-secret-file" $jwt) }}{{ end }}
{{- end }}{{ end }}
{{- $trusted := dict }}
{{- if eq $name "block-store-service" }}{{ range $chain, $rollup := $values.rollups }}{{ with $rollup.trustedNode }}
  {{- $_ := set $trusted $chain . }}
{{- end }}{{ end }}{{ end }}
{{- if or $verifiers $trusted }}
block-store:
  {{- with $verifiers }}
  verifying-clients: {{ toJson . }}
  {{- end }}
  {{- with $trusted }}
  trusted-nodes: {{ toJson . }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "superblock.consoleConfig" -}}
# The console keeps no connection for as long as a stopping pod still serves: see preStop in services.yaml.
spring: { cloud: { gateway: { server: { webflux: { httpclient: { pool: { max-life-time: 5s } } } } } } }
console:
  network: {{ .root.Values.network.id | default "superblock" | quote }}
  trusted-proxies: {{ .root.Values.ingress.enabled | ternary 1 0 }}
  {{- range list "slot-service" "xt-queue-service" "block-store-service" "superblock-service" }}
  {{ . }}: {{ include "superblock.url" (list $.root .) }}
  {{- end }}
  {{- with .root.Values.rollups }}
  sequencers:
    {{- range $chain, $rollup := . }}
    {{- $own := include "superblock.url" (list $.root (print "sequencer-" $chain)) }}
    - chain: {{ quote $chain }}
      url: {{ $rollup.sequencerUrl | default $own | quote }}
      {{- with $rollup.explorer }}
      explorer: {{ quote . }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $reserves := list }}
  {{- range $chain, $rollup := .root.Values.rollups }}
    {{- range $rollup.reserves }}{{ $reserves = append $reserves (dict "chain" $chain "address" .) }}{{ end }}
  {{- end }}
  {{- with $reserves }}
  reserves: {{ toJson . }}
  {{- end }}
  {{- if hasKey .all "p2p-gateway" }}
  gateways: [{ name: p2p-gateway, url: "{{ include "superblock.url" (list .root "p2p-gateway") }}" }]
  {{- end }}
  {{- if hasKey .all "relayer-service" }}
  relayer-service: {{ include "superblock.url" (list .root "relayer-service") }}
  {{- end }}
{{- end }}

{{/* The secret environment variables of a service, each with its entry. URLs of nodes often hold a token. */}}
{{- define "superblock.variables" -}}
{{- if .network }}
SUPERBLOCK_L1_URL: l1-url
{{ include "superblock.kafkaLogin" (list .root .service.name) }}
{{- end }}
{{- if and .service.chain (not .service.runClients) }}
SUPERBLOCK_SEQUENCER_NODE: {{ .service.name }}.node-url
{{- end }}
{{- if eq .service.name "relayer-service" }}
RELAYER_KEYS: relayer-service.keys
RELAYER_APIKEY: relayer-service.api-key
{{- end }}
{{- if .database }}
SUPERBLOCK_POSTGRES_USERNAME: postgres-username
SUPERBLOCK_POSTGRES_PASSWORD: postgres-password
{{- if .root.Values.postgres.migrator }}
SPRING_FLYWAY_USER: migrator-username
SPRING_FLYWAY_PASSWORD: migrator-password
{{- end }}
{{- end }}
{{- end }}

{{/* The same for one Kafka user: (list $ "slot-service"). */}}
{{- define "superblock.kafkaLogin" -}}
{{- $kafka := (first .).Values.kafka }}
{{- if contains "SASL" $kafka.protocol }}
SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG: {{ last . }}.jaas
{{- end }}
{{- if contains "SSL" $kafka.protocol }}
SPRING_KAFKA_SSL_TRUSTSTORECERTIFICATES: kafka-ca.crt
{{- if $kafka.clientCertificate }}
SPRING_KAFKA_SSL_KEYSTORECERTIFICATECHAIN: {{ last . }}.tls.crt
SPRING_KAFKA_SSL_KEYSTOREKEY: {{ last . }}.tls.key
{{- end }}
{{- end }}
{{- end }}
