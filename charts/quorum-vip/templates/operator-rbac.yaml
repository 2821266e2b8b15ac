{{- $operator := printf "%s-operator" (include "quorum-vip.fullname" .) }}
{{- $labels := include "quorum-vip.labels" (dict "root" . "component" "operator") }}
{{- if not .Values.operator.serviceAccount.name }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $operator }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    {{- with .Values.operator.serviceAccount.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
automountServiceAccountToken: false
---
{{- end }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $operator }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  # The virtual IPs: what is wanted is read, the finalizer is put on and taken off; those of Services are made and deleted.
  - apiGroups: [quorumvip.io]
    resources: [virtualips]
    verbs: [get, list, watch, create, update, patch, delete]
  # Addresses for Services of type LoadBalancer.
  - apiGroups: [quorumvip.io]
    resources: [virtualippools]
    verbs: [list, watch]
  - apiGroups: [quorumvip.io]
    resources: [virtualippools/status]
    verbs: [update]
  # Those Services: the finalizer is put on and taken off, and the addresses are written into the status.
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, patch]
  - apiGroups: [""]
    resources: [services/status]
    verbs: [patch]
  # Pools select namespaces by their labels.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [list, watch]
  # Where the Pods are that leave with their Service's address.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
  # Events of a Service are in its namespace, those of objects without one in `default`.
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create]
  # Labels, addresses and Pod networks of nodes, and whether a node is gone. Nodes whose agent is a static Pod are labelled.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $operator }}
  labels:
    {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $operator }}
subjects:
  - kind: ServiceAccount
    name: {{ include "quorum-vip.operatorServiceAccount" . }}
    namespace: {{ .Release.Namespace }}
---
# Outlasts helm uninstall, as the service account does: the operator is stopped after its other rights are gone, and then sets
# the status of all VirtualIPs to Unknown.
{{- $status := printf "%s-status-%s" $operator .Release.Namespace }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $status }}
  labels:
    {{- $labels | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
rules:
  - apiGroups: [quorumvip.io]
    resources: [virtualips/status]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $status }}
  labels:
    {{- $labels | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $status }}
subjects:
  - kind: ServiceAccount
    name: {{ include "quorum-vip.operatorServiceAccount" . }}
    namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $operator }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  # Where the agents are.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
  # Why agent Pods are missing or do not start.
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [list]
  - apiGroups: [""]
    resources: [events]
    verbs: [list]
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [{{ .Release.Namespace | quote }}]
    verbs: [get]
  # Which agents found the cluster, said once.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [create]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [quorum-vip-cluster]
    verbs: [get, patch]
  {{- $secrets := list }}
  {{- if not .Values.clusterSecret.existingSecret }}
  {{- $secrets = append $secrets (include "quorum-vip.clusterSecret" .) }}
  {{- end }}
  {{- if eq .Values.tls.mode "helm" }}
  {{- $secrets = concat $secrets (list (include "quorum-vip.agentTls" .) (include "quorum-vip.operatorTls" .)) }}
  {{- end }}
  {{- if $secrets }}
  # The agents' secret and the certificates. Only copies of a control plane's credentials are updated.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: {{ toJson $secrets }}
    verbs: [get, update]
  {{- if eq .Release.Namespace "kube-system" }}
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [quorum-vip-control-plane]
    verbs: [get]
  {{- end }}
  {{- end }}
  # Leader election.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [quorum-vip-operator]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $operator }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $operator }}
subjects:
  - kind: ServiceAccount
    name: {{ include "quorum-vip.operatorServiceAccount" . }}
    namespace: {{ .Release.Namespace }}
{{- if ne .Release.Namespace "kube-system" }}
---
# Agents of control planes are static Pods, in kube-system.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $operator }}
  namespace: kube-system
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
  {{- if $secrets }}
  # Their secret and certificates, which the other agents need too.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [quorum-vip-control-plane]
    verbs: [get]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $operator }}
  namespace: kube-system
  labels:
    {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $operator }}
subjects:
  - kind: ServiceAccount
    name: {{ include "quorum-vip.operatorServiceAccount" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
