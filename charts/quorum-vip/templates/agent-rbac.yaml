{{- /* The rights of the agents' init container, which checks whether the data directory belongs to this Kubernetes cluster. */}}
{{- $agent := printf "%s-agent" (include "quorum-vip.fullname" .) }}
{{- $labels := include "quorum-vip.labels" (dict "root" . "component" "agent") }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $agent }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
automountServiceAccountToken: false
{{- range $kind := list "ClusterRole" "Role" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: {{ $agent }}
  {{- if eq $kind "Role" }}
  namespace: {{ $.Release.Namespace }}
  {{- end }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [""]
    {{- if eq $kind "Role" }}
    resources: [configmaps]
    resourceNames: [quorum-vip-cluster]
    {{- else }}
    resources: [namespaces]
    resourceNames: [kube-system]
    {{- end }}
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: {{ $agent }}
  {{- if eq $kind "Role" }}
  namespace: {{ $.Release.Namespace }}
  {{- end }}
  labels:
    {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: {{ $agent }}
subjects:
  - kind: ServiceAccount
    name: {{ $agent }}
    namespace: {{ $.Release.Namespace }}
{{- end }}
