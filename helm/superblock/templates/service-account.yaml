apiVersion: v1
kind: ServiceAccount
{{ include "superblock.metadata" (list . "") }}
  annotations: {{ toJson .Values.serviceAccount.annotations }}
automountServiceAccountToken: false
