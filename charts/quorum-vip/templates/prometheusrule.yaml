{{- if .Values.metrics.prometheusRule.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "quorum-vip.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorum-vip.labels" (dict "root" . "component" "agent") | nindent 4 }}
    {{- with .Values.metrics.prometheusRule.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- /* cert-manager renews a month before the end; nobody renews the others. */}}
{{- $days := ternary 14 60 (eq .Values.tls.mode "cert-manager") }}
{{- /* The packages ship the agents' alerts as a plain file. */}}
{{- $job := printf "job=\"%s/%s-agent\"" .Release.Namespace (include "quorum-vip.fullname" .) }}
{{- $agents := .Files.Get "prometheus/alerts.yaml" | replace "job=\"quorumvip\"" $job | replace "< 60 * 86400" (printf "< %d * 86400" $days) }}
spec:
  groups:
    - name: quorum-vip
      rules:
        {{- toYaml (first ($agents | fromYaml).groups).rules | nindent 8 }}
        - alert: QuorumVipOperatorCertificateExpires
          expr: quorumvip_operator_tls_expiry_seconds - time() < {{ $days }} * 86400
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: {{ `The operator's certificate expires in {{ $value | humanizeDuration }}` | quote }}
            description: Agents refuse an operator without a valid certificate. The chart's README explains how to renew the certificate.
        - alert: QuorumVipPoolExhausted
          expr: quorumvip_operator_pool_free_addresses == 0
          for: 5m
          labels:
            severity: info
          annotations:
            summary: {{ `The VirtualIPPool {{ $labels.pool }} has no {{ $labels.family }} address left` | quote }}
            description: New Services of type LoadBalancer stay pending unless another pool has free addresses.
        - alert: QuorumVipOperatorDown
          expr: absent(quorumvip_operator_reconciles_total)
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: No operator replica is reachable
            description: Virtual IPs are still served and can still fail over. Changes to VirtualIP resources take effect when the operator returns.
{{- end }}
