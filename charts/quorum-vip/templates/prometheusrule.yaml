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
spec:
  groups:
    - name: quorum-vip
      rules:
        # The others ask for no job, so that they hold for agents that are scraped in another way too.
        - alert: QuorumVipAgentDown
          expr: up{job="{{ .Release.Namespace }}/{{ include "quorum-vip.fullname" . }}-agent"} == 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: {{ `The agent {{ $labels.node }} does not answer` | quote }}
            description: The node holds no virtual IP while its agent is down. If it votes, the quorum survives one loss fewer.
        # The alerts on the agents' metrics end when the last agent stops answering.
        - alert: QuorumVipAllAgentsDown
          expr: absent(quorumvip_quorum)
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: No agent answers
            description: Either all agents are down and no virtual IP is served, or Prometheus cannot scrape them.
        - alert: QuorumVipNoQuorum
          expr: max(quorumvip_quorum) == 0
          for: 10s
          labels:
            severity: critical
          annotations:
            summary: No agent reaches a majority of the voters
            description: No virtual IP is served, except those with onQuorumLoss Keep. Bring the voters' nodes back, with their data directories.
        # Agents that do not vote, or have no quorum, report NaN, which max ignores.
        - alert: QuorumVipSurvivesNoFailure
          expr: max(quorumvip_failure_tolerance) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The cluster survives no further failure
            description: One more lost node can stop all virtual IPs. The condition FaultTolerant of any VirtualIP says what to do.
        - alert: QuorumVipNodeWithoutQuorum
          expr: quorumvip_quorum == 0 and on() max(quorumvip_quorum) == 1
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: {{ `The agent {{ $labels.node }} reaches no majority, though others do` | quote }}
            description: This node is cut off from the others on the cluster port.
        - alert: QuorumVipLeaseKeepsExpiring
          expr: increase(quorumvip_lease_expiries_total[15m]) > 2
          labels:
            severity: warning
          annotations:
            summary: {{ `The lease of {{ $labels.node }} expires again and again` | quote }}
            description: Its virtual IPs are interrupted each time. The node or the network stalls for longer than a lease. Choose a slower failover profile.
        - alert: QuorumVipWithoutHolder
          expr: max by (vip) (quorumvip_vip_holder) == 0
          for: 10s
          labels:
            severity: critical
          annotations:
            summary: {{ `No node holds the virtual IP {{ $labels.vip }}` | quote }}
            description: {{ `kubectl describe vip {{ $labels.vip }} says why.` | quote }}
        - alert: QuorumVipTwoHolders
          expr: sum by (vip) (quorumvip_vip_holder) > 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: {{ `{{ $value }} nodes say that they hold {{ $labels.vip }}` | quote }}
            description: If it lasts only an instant, the nodes were scraped at different moments. With onQuorumLoss Keep it may last for as long as the quorum is lost.
        - alert: QuorumVipKeptWithoutQuorum
          expr: quorumvip_vip_kept_without_quorum == 1
          labels:
            severity: critical
          annotations:
            summary: {{ `{{ $labels.node }} keeps {{ $labels.vip }} without a quorum` | quote }}
            description: Another node may have it as well.
        - alert: QuorumVipConflict
          expr: increase(quorumvip_conflicts_total[5m]) > 0
          labels:
            severity: critical
          annotations:
            summary: {{ `{{ $labels.node }} noticed a conflict over an address: {{ $labels.kind }}` | quote }}
            description: Another machine uses a virtual IP. The condition AddressConflict of the resource has its MAC.
        - alert: QuorumVipFenceNotArmed
          expr: quorumvip_fence_layer_armed{layer="nftables"} == 0
          for: 5m
          labels:
            severity: info
          annotations:
            summary: {{ `The kernel fence of {{ $labels.node }} does not work` | quote }}
            description: Failover after a crash takes about 2.6 s instead of 0.6 s for virtual IPs of this node.
        - alert: QuorumVipSecretsDiffer
          expr: increase(quorumvip_datagrams_dropped_total{reason="bad_seal"}[5m]) > 10
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: {{ `{{ $labels.node }} gets datagrams with another cluster secret` | quote }}
            description: Agents with different secrets do not hear each other.
        - alert: QuorumVipCertificateExpires
          expr: quorumvip_tls_certificate_expiry_timestamp_seconds - time() < {{ $days }} * 86400
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: {{ `The certificate of {{ $labels.node }}'s agent expires in {{ $value | humanizeDuration }}` | quote }}
            description: Agents without a valid certificate are refused. The chart's README says how to renew it.
        - alert: QuorumVipOperatorCertificateExpires
          expr: quorumvip_operator_tls_expiry_seconds - time() < {{ $days }} * 86400
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: {{ `The operator's certificate expires in {{ $value | humanizeDuration }}` | quote }}
            description: Agents refuse an operator without a valid certificate. The chart's README says how to renew it.
        - alert: QuorumVipPoolExhausted
          expr: quorumvip_operator_pool_free_addresses == 0
          for: 5m
          labels:
            severity: info
          annotations:
            summary: {{ `The VirtualIPPool {{ $labels.pool }} has no {{ $labels.family }} address left` | quote }}
            description: Further Services of type LoadBalancer wait for an address, unless another pool has some.
        - alert: QuorumVipOperatorDown
          expr: absent(quorumvip_operator_reconciles_total)
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: No operator answers
            description: Virtual IPs are served and fail over all the same; changes to VirtualIP resources wait.
{{- end }}
