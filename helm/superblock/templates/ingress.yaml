{{- if .Values.ingress.enabled }}
{{- $services := include "superblock.services" . | fromJson }}
apiVersion: networking.k8s.io/v1
kind: Ingress
{{ include "superblock.metadata" (list . "") }}
  annotations: {{ toJson .Values.ingress.annotations }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  tls: {{ toJson .Values.ingress.tls }}
  rules:
    {{- range .Values.ingress.hosts }}
    {{- $name := .service | default (hasKey $services "devnet" | ternary "devnet" "console") }}
    {{- if not (hasKey $services $name) }}{{ fail (print "ingress.hosts: this release has no " $name) }}{{ end }}
    - host: {{ quote .host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: { service: { name: {{ include "superblock.nameOf" (list $ $name) }}, port: { name: http } } }
    {{- else }}{{ fail "ingress.enabled needs ingress.hosts." }}
    {{- end }}
{{- end }}
