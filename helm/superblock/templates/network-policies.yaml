{{- if .Values.networkPolicy.enabled }}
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
        {{- $policy.monitoring | default (list (dict "namespaceSelector" dict)) | toYaml | nindent 8 }}
    {{- $opStack := false }}
    {{- range .Values.rollups }}{{ if .opStack }}{{ $opStack = true }}{{ end }}{{ end }}
    {{- if $opStack }}
    - ports: [{ port: engine, protocol: TCP }]
      from: {{ $policy.opNodes | default (list (dict "podSelector" dict)) | toJson }}
    {{- end }}
  egress:
    - to: [{ podSelector: {{ $release }} }]
      ports: [{ port: 8080, protocol: TCP }]
    # A policy cannot name hosts, so it allows the ports of DNS, Kafka, Postgres and the nodes.
    - ports:
        - { port: 53, protocol: UDP }
        {{- $ports := concat (list 53) $policy.egressPorts (regexFindAll ":[0-9]+" .Values.kafka.bootstrapServers -1) }}
        {{- with .Values.postgres.url }}{{ $ports = append $ports (regexFind ":[0-9]+" . | default 5432) }}{{ end }}
        {{- range uniq $ports }}
        - { port: {{ toString . | trimPrefix ":" }}, protocol: TCP }
        {{- end }}
{{- if hasKey (include "superblock.services" . | fromJson) "p2p-gateway" }}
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
{{- end }}
