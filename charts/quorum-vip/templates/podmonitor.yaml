{{- if .Values.metrics.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "quorum-vip.fullname" . }}-agent
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorum-vip.labels" (dict "root" . "component" "agent") | nindent 4 }}
    {{- with .Values.metrics.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  # Those of this release, and the static Pods of a control plane, which belong to none.
  namespaceSelector:
    matchNames:
      {{- list .Release.Namespace "kube-system" | uniq | toYaml | nindent 6 }}
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ include "quorum-vip.name" . }}
      app.kubernetes.io/component: agent
  podMetricsEndpoints:
    - port: rest
      path: /metrics
      scheme: https
      interval: {{ .Values.metrics.podMonitor.interval }}
      # No client certificate: the agents tell anybody their metrics.
      tlsConfig:
        serverName: agent.quorumvip
        ca:
          secret:
            name: {{ include "quorum-vip.agentTls" . }}
            key: ca.crt
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_node_name]
          targetLabel: node
          action: replace
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "quorum-vip.fullname" . }}-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorum-vip.labels" (dict "root" . "component" "operator") | nindent 4 }}
    {{- with .Values.metrics.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "quorum-vip.selectorLabels" (dict "root" . "component" "operator") | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: /metrics
      interval: {{ .Values.metrics.podMonitor.interval }}
{{- end }}
