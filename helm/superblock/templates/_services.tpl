{{/*
The services of this release by name, in JSON. Each has its values merged over `defaults`, and:
  module     the program
  config     its whole Spring configuration
  variables  environment variables, each with the entry of the Secret that it comes from
  files      the entries that the configuration names under /etc/superblock/keys
*/}}
{{- define "superblock.services" -}}
{{- $values := .Values }}
{{- $layers := dict }}
{{- /* An upgrade that forgets its values must not replace a real network with the devnet. */}}
{{- $unset := not (or (kindIs "bool" $values.devnet.enabled) $values.network.id .Release.IsUpgrade) }}
{{- if or $values.devnet.enabled $unset }}
  {{- if or $values.network.id $values.rollups $values.kafka.bootstrapServers $values.postgres.url }}
    {{- fail "The devnet takes no network, rollups, kafka or postgres. Remove them, or set devnet.enabled=false." }}
  {{- end }}
  {{- $_ := set $layers "devnet" (list $values.devnet (dict "enabled" true "single" true "optimizingCompiler" false)) }}
{{- else }}
  {{- range $name, $own := omit $values.services "sequencer" }}
    {{- if not (hasPrefix "sequencer-" $name) }}
      {{- $single := has $name (list "superblock-service" "relayer-service") }}
      {{- $_ := set $layers $name (list $own (dict "single" $single)) }}
    {{- else if not (dig (trimPrefix "sequencer-" $name) "mailbox" "" $values.rollups) }}
      {{- fail (printf "services.%s needs an entry with a mailbox in rollups." $name) }}
    {{- end }}
  {{- end }}
  {{- range $chain, $rollup := $values.rollups }}
    {{- if not $rollup.sequencerUrl }}
      {{- $name := print "sequencer-" $chain }}
      {{- $fixed := dict "single" true "module" "sequencer-service" "chain" $chain "runClients" $rollup.runClients }}
      {{- with $rollup.opStack }}
        {{- $_ := set $fixed "opStack" . }}
        {{- if gt (int .members) 1 | and (not (contains "${POD_INDEX}" $rollup.engine)) }}
          {{- fail (printf "rollups.%s.engine needs ${POD_INDEX}: each member has its own client." $chain) }}
        {{- end }}
      {{- end }}
      {{- $_ := set $layers $name (list $values.services.sequencer (get $values.services $name) $fixed) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- $services := dict }}
{{- range $name, $own := $layers }}
  {{- $service := merge (dict "name" $name "module" $name) (deepCopy $values.defaults) }}
  {{- range $layer := compact $own | deepCopy }}
    {{- range list "extraEnv" "extraVolumes" "extraVolumeMounts" }}
      {{- $_ := set $layer . (concat (get $service . | default list) (get $layer . | default list)) }}
    {{- end }}
    {{- $service = mergeOverwrite $service $layer }}
  {{- end }}
  {{- if not (and $values.defaults.replicas $service.replicas) }}
    {{- $_ := set $service "replicas" 0 }}
  {{- else if $service.single }}
    {{- $_ := set $service "replicas" (dig "opStack" "members" 1 $service) }}
  {{- end }}
  {{- /* xTs wait for the queue, so only a second replica can cover the slow start of the optimizing compiler. */}}
  {{- if eq $name "xt-queue-service" | and (lt (int $service.replicas) 2) }}
    {{- $_ := set $service "optimizingCompiler" (first $own | default dict | dig "optimizingCompiler" false) }}
  {{- end }}
  {{- if $service.enabled }}{{ $_ := set $services $name $service }}{{ end }}
{{- end }}

{{- range $name, $service := omit $services "devnet" }}
  {{- $relayer := eq $name "relayer-service" }}
  {{- $network := and (ne $name "console") (not $relayer) (or (ne $name "p2p-gateway") $values.p2p.bridge) }}
  {{- $database := has $name (list "xt-queue-service" "block-store-service" "superblock-service" "p2p-gateway") }}
  {{- $database = or $database $relayer }}
  {{- $context := dict "root" $ "all" $services "service" $service "network" $network "database" $database }}
  {{- include "superblock.requireValues" $context }}
  {{- $config := include (eq $name "console" | ternary "superblock.consoleConfig" "superblock.config") $context }}
  {{- $_ := set $service "config" (mergeOverwrite (fromYaml $config) $service.config) }}
  {{- $_ := set $service "variables" (include "superblock.variables" $context | fromYaml) }}
  {{- $files := list }}
  {{- range regexFindAll "/etc/superblock/keys/[-._a-zA-Z0-9]+" (toJson $service.config) -1 }}
    {{- $files = append $files (base .) }}
  {{- end }}
  {{- $_ := set $service "files" (uniq $files) }}
{{- end }}
{{- toJson $services }}
{{- end }}

{{/*
The geths of this release by name, in JSON: (list $ <services>). Each has its chain, its entries, and:
  callers  the only services that may reach it, each with the ports that it uses
*/}}
{{- define "superblock.clients" -}}
{{- $clients := dict }}
{{- range $chain, $rollup := (first .).Values.rollups }}{{ if $rollup.runClients }}
  {{- $sequencer := print "sequencer-" $chain }}
  {{- $both := dict "chain" $chain "genesis" (printf "rollup-%s.genesis.json" $chain) }}
  {{- if hasKey (last $) $sequencer }}
    {{- $own := dict "callers" (dict $sequencer (list 8545 8551)) "jwt" (print $sequencer ".jwt") }}
    {{- $_ := set $clients (print "geth-" $chain) (merge $own $both) }}
  {{- end }}
  {{- if hasKey (last $) "block-store-service" }}
    {{- $callers := dict "block-store-service" (list 8551) }}
    {{- if not $rollup.planningNode }}{{ $_ := set $callers "xt-queue-service" (list 8545) }}{{ end }}
    {{- $own := dict "callers" $callers "jwt" (printf "verifier-%s.jwt" $chain) }}
    {{- $_ := set $clients (print "verifier-" $chain) (merge $own $both) }}
  {{- end }}
{{- end }}{{ end }}
{{- toJson $clients }}
{{- end }}

{{- define "superblock.requireValues" -}}
{{- $needed := .database | ternary (list "postgres.url") list }}
{{- if .network }}
  {{- $needed = concat $needed (list "network.id" "network.genesis" "network.genesisHash") }}
  {{- $needed = concat $needed (list "l1.registry" "l1.settlement" "kafka.bootstrapServers" "l1.chainId") }}
{{- end }}
{{- range $path := $needed }}
  {{- $parts := splitList "." $path }}
  {{- if index $.root.Values (first $parts) (last $parts) }}{{ $needed = without $needed $path }}{{ end }}
{{- end }}
{{- if and (eq .service.name "p2p-gateway") (not (dig "gateway" "chains" "" .service.config)) }}
  {{- $needed = append $needed "services.p2p-gateway.config.gateway.chains" }}
{{- end }}
{{- if eq .service.name "relayer-service" }}
  {{- range concat (list "mailbox" "chains" "fee-recipient") (hasKey .all "console" | ternary list (list "network")) }}
    {{- if not (dig "relayer" . "" $.service.config) }}
      {{- $needed = append $needed (print "services.relayer-service.config.relayer." .) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- with $needed }}
  {{- fail (printf "%s needs %s. For a trial, set only devnet.enabled=true." $.service.name (join ", " .)) }}
{{- end }}
{{- end }}
