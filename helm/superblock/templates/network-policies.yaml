{{- /* The ports of DNS, Kafka and every URL that leads out of the release, in JSON: (list $ <services>). */}}
{{- define "superblock.egressPorts" -}}
{{- $root := first . }}
{{- $ports := concat (list 53) (include "superblock.listedPorts" $root | fromJsonArray) }}
{{- $ports = concat $ports (include "superblock.kafkaPorts" $root | fromJsonArray) }}
{{- $secrets := include "superblock.secrets" $root | fromJson }}
{{- $texts := list }}
{{- $own := include "superblock.clients" . | fromJson | keys }}
{{- $own = concat $own (keys (last .)) (list "slot-service" "xt-queue-service" "block-store-service") }}
{{- $hosts := dict }}
{{- range append $own "superblock-service" }}
  {{- $_ := set $hosts (include "superblock.nameOf" (list $root .)) true }}
{{- end }}
{{- $pods := values (last .) }}
{{- with $root.Values.audit.rollups }}
  {{- $pods = append $pods (dict "config" . "variables" (list "audit-l1-url")) }}
{{- end }}
{{- range $pods }}
  {{- $texts = append $texts (list .config .extraEnv | toJson) }}
  {{- range .variables }}{{ if hasSuffix "-url" . }}
    {{- $key := include "superblock.key" (list $root .) | fromJson }}
    {{- $texts = append $texts (dig "data" $key.name $key.key "" $secrets | b64dec) }}
  {{- end }}{{ end }}
{{- end }}
{{- $usual := dict "http" 80 "ws" 80 "https" 443 "wss" 443 "postgresql" 5432 }}
{{- range regexFindAll `(https?|wss?|postgresql)://[^/?#,"\s]+` (join " " $texts) -1 }}
  {{- if not (regexReplaceAll `^[a-z]+://|:[0-9]+$` . "" | hasKey $hosts) }}
    {{- $port := regexFind `:[0-9]+$` . | trimPrefix ":" }}
    {{- $ports = append $ports ($port | default (regexFind "^[a-z]+" . | get $usual)) }}
  {{- end }}
{{- end }}
{{- /* A Postgres URL may name several hosts. */}}
{{- range regexFindAll `postgresql://[^/?#"\s]+` (join " " $texts) -1 }}{{ range splitList "," . | rest }}
  {{- $ports = append $ports (regexFind `:[0-9]+$` . | trimPrefix ":" | default 5432) }}
{{- end }}{{ end }}
{{- toStrings $ports | uniq | sortAlpha | toJson }}
{{- end }}

{{- define "superblock.listedPorts" -}}
{{- $listed := .Values.networkPolicy.egressPorts }}
{{- kindIs "invalid" $listed | ternary (list 443 8545) $listed | toStrings | toJson }}
{{- end }}

{{- /* The pods that read a node's URL from a Secret that Helm cannot see, in JSON: (list $ <services>). */}}
{{- define "superblock.podsWithUnseenUrls" -}}
{{- $root := first . }}
{{- $secrets := include "superblock.secrets" $root | fromJson }}
{{- $pods := deepCopy (last .) }}
{{- if $root.Values.audit.rollups }}{{ $_ := set $pods "audit" (dict "variables" (list "audit-l1-url")) }}{{ end }}
{{- $names := list }}
{{- range $name, $pod := $pods }}{{ range $pod.variables }}{{ if hasSuffix "-url" . }}
  {{- $key := include "superblock.key" (list $root .) | fromJson }}
  {{- if not (dig "data" $key.name $key.key "" $secrets) }}{{ $names = append $names $name }}{{ end }}
{{- end }}{{ end }}{{ end }}
{{- uniq $names | toJson }}
{{- end }}

{{- define "superblock.kafkaPorts" -}}
{{- $ports := list }}
{{- range splitList "," .Values.kafka.bootstrapServers | compact }}
  {{- $ports = append $ports (splitList ":" . | last) }}
{{- end }}
{{- uniq $ports | toJson }}
{{- end }}

{{- if .Values.networkPolicy.enabled }}
{{- $services := include "superblock.services" . | fromJson }}
{{- $clients := include "superblock.clients" (list . $services) | fromJson }}
{{- $policy := .Values.networkPolicy }}
{{- $release := dict "matchLabels" (include "superblock.selector" (list . "") | fromYaml) | toJson }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "superblock.metadata" (list . "") }}
spec:
  podSelector: {{ $release }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{ port: http, protocol: TCP }]
      from:
        - podSelector: {{ $release }}
        {{- $policy.clients | default (list (dict "podSelector" dict)) | toYaml | nindent 8 }}
        {{- /* Metrics share the port with the API, so an open default would undo `clients`. */}}
        {{- $everybody := $policy.clients | empty | ternary (list (dict "namespaceSelector" dict)) list }}
        {{- with $policy.monitoring | default $everybody }}{{ toYaml . | nindent 8 }}{{ end }}
    {{- $opStack := false }}
    {{- range .Values.rollups }}{{ if .opStack }}{{ $opStack = true }}{{ end }}{{ end }}
    {{- if $opStack }}
    - ports: [{ port: engine, protocol: TCP }]
      from: {{ $policy.opNodes | default (list (dict "podSelector" dict)) | toJson }}
    {{- end }}
  egress:
    - to: [{ podSelector: {{ $release }} }]
      ports:
        - { port: 8080, protocol: TCP }
        {{- if $clients }}
        - { port: 8545, protocol: TCP }
        - { port: 8551, protocol: TCP }
        {{- end }}
    # A policy cannot name hosts, so it allows the ports of DNS, Kafka, Postgres and the nodes.
    - ports:
        - { port: 53, protocol: UDP }
        {{- range include "superblock.egressPorts" (list . $services) | fromJsonArray }}
        - { port: {{ . }}, protocol: TCP }
        {{- end }}
{{- range $name, $client := $clients }}
---
# Anybody who reaches a geth can rewind its chain. No port of it is named http, so only this policy lets a caller in.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "superblock.metadata" (list $ $name) }}
spec:
  podSelector:
    matchLabels: {{- include "superblock.selector" (list $ $name) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    {{- range $caller, $ports := .callers }}
    - from:
        - podSelector:
            matchLabels: {{- include "superblock.selector" (list $ $caller) | nindent 14 }}
      ports:
        {{- range $ports }}
        - { port: {{ . }}, protocol: TCP }
        {{- end }}
    {{- end }}
{{- end }}
{{- if hasKey $services "p2p-gateway" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "superblock.metadata" (list . "p2p") }}
spec:
  podSelector:
    matchLabels: {{- include "superblock.selector" (list . "p2p-gateway") | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress: [{ ports: [{ port: p2p, protocol: TCP }] }]
  # Peers may listen on any port.
  egress: [{ ports: [{ port: 1, endPort: 65535, protocol: TCP }] }]
{{- end }}
{{- range $name, $service := $services }}{{ if $service.opStack }}
---
# The sequencer calls its partners at their endpoints in the registry, which Helm cannot see.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "superblock.metadata" (list $ (print $name "-partners")) }}
spec:
  podSelector:
    matchLabels: {{- include "superblock.selector" (list $ $name) | nindent 6 }}
  policyTypes: [Egress]
  egress:
    - ports:
        {{- range $policy.partnerPorts }}
        - { port: {{ . }}, protocol: TCP }
        {{- end }}
{{- end }}{{ end }}
{{- $unseen := include "superblock.podsWithUnseenUrls" (list . $services) | fromJsonArray }}
{{- if and $unseen (kindIs "invalid" $policy.egressPorts) }}
---
# Helm cannot see the URLs of these pods' nodes. Setting networkPolicy.egressPorts removes this policy.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "superblock.metadata" (list . "unknown-ports") }}
spec:
  podSelector:
    matchLabels: {{- include "superblock.selector" (list . "") | nindent 6 }}
    matchExpressions: [{ key: app.kubernetes.io/component, operator: In, values: {{ toJson $unseen }} }]
  policyTypes: [Egress]
  egress: [{ ports: [{ port: 1, endPort: 65535, protocol: TCP }] }]
{{- end }}
{{- end }}
