{{- range $name, $spec := .Values.pools }}
---
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIPPool
metadata:
  name: {{ $name | quote }}
  labels:
    {{- include "quorum-vip.labels" (dict "root" $ "component" "pool") | nindent 4 }}
spec:
  {{- toYaml $spec | nindent 2 }}
{{- end }}
