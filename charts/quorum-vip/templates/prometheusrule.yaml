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
            summary: {{ `The agent on {{ $labels.node }} is unreachable` | quote }}
            description: The node cannot hold virtual IPs while its agent is down. If the node is a voter, the cluster can survive fewer failures.
        # The alerts on the agents' metrics end when the last agent stops answering.
        - alert: QuorumVipAllAgentsDown
          expr: absent(quorumvip_quorum)
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: No agent is reachable
            description: Either all agents are down, or Prometheus cannot scrape the agents. If all agents are down, no virtual IP is served.
        - alert: QuorumVipNoQuorum
          expr: max(quorumvip_quorum) == 0
          for: 10s
          labels:
            severity: critical
          annotations:
            summary: No agent reaches a majority of the voters
            description: Only virtual IPs with onQuorumLoss set to Keep are still served. Restart the failed voters with their existing data directories.
        # Agents that do not vote, or have no quorum, report NaN, which max ignores.
        - alert: QuorumVipSurvivesNoFailure
          expr: max(quorumvip_failure_tolerance) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The cluster cannot survive another failure
            description: If one more node fails, all virtual IPs may go down. For advice, see the FaultTolerant condition of any VirtualIP.
        - alert: QuorumVipNodeWithoutQuorum
          expr: quorumvip_quorum == 0 and on() max(quorumvip_quorum) == 1
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: {{ `The agent on {{ $labels.node }} cannot reach a majority of the voters` | quote }}
            description: The other agents still have a quorum. Check that this node can reach the other nodes on the cluster port.
        - alert: QuorumVipLeaseKeepsExpiring
          expr: increase(quorumvip_lease_expiries_total[15m]) > 2
          labels:
            severity: warning
          annotations:
            summary: {{ `The lease of {{ $labels.node }} expires repeatedly` | quote }}
            description: Each expiry interrupts the node's virtual IPs. The node or the network stalls for longer than the lease duration. Choose a slower failover profile.
        - alert: QuorumVipWithoutHolder
          expr: max by (vip) (quorumvip_vip_holder) == 0
          for: 10s
          labels:
            severity: critical
          annotations:
            summary: {{ `No node holds the virtual IP {{ $labels.vip }}` | quote }}
            description: {{ `To see the reason, run kubectl describe vip {{ $labels.vip }}.` | quote }}
        - alert: QuorumVipTwoHolders
          expr: sum by (vip) (quorumvip_vip_holder) > 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: {{ `{{ $value }} nodes report that they hold {{ $labels.vip }}` | quote }}
            description: If the alert is brief, the nodes were scraped at different times. If onQuorumLoss is Keep, two nodes may hold the virtual IP until the quorum returns.
        - alert: QuorumVipKeptWithoutQuorum
          expr: quorumvip_vip_kept_without_quorum == 1
          labels:
            severity: critical
          annotations:
            summary: {{ `{{ $labels.node }} keeps {{ $labels.vip }} without a quorum` | quote }}
            description: Another node may be serving the same virtual IP.
        - alert: QuorumVipConflict
          expr: increase(quorumvip_conflicts_total[5m]) > 0
          labels:
            severity: critical
          annotations:
            summary: {{ `{{ $labels.node }} detected an address conflict: {{ $labels.kind }}` | quote }}
            description: Another machine uses a virtual IP. The AddressConflict condition of the VirtualIP shows that machine's MAC address.
        - alert: QuorumVipFenceNotArmed
          expr: quorumvip_fence_layer_armed{layer="nftables"} == 0
          for: 5m
          labels:
            severity: info
          annotations:
            summary: {{ `The kernel fence of {{ $labels.node }} does not work` | quote }}
            description: The node holds no virtual IPs. If kernelFence is off, it does, but they take about 2.6 s to fail over.
        - alert: QuorumVipNodeUnproven
          expr: quorumvip_proven == 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: {{ `{{ $labels.node }} could not take part in a failover` | quote }}
            description: The node cannot write to its disk, or cannot open its kernel fence. Run quorumvip status in the agent's Pod to see the cause.
        - alert: QuorumVipDiskSlow
          expr: quorumvip_disk_sync_seconds >= 0.1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: {{ `A sync takes {{ $value | humanizeDuration }} on the disk of {{ $labels.node }}` | quote }}
            description: A failover may wait for up to ten syncs. Find the process that keeps the disk busy, or use a faster disk.
        - alert: QuorumVipVoterDistant
          expr: quorumvip_distant_voters > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: {{ `A voter is too far away for a failover to {{ $labels.node }}` | quote }}
            description: Run quorumvip status in an agent's Pod. It names the voter, and a failover profile that would work.
        - alert: QuorumVipSecretsDiffer
          expr: increase(quorumvip_datagrams_dropped_total{reason="bad_seal"}[5m]) > 10
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: {{ `{{ $labels.node }} receives datagrams that use a different cluster secret` | quote }}
            description: Agents with different secrets cannot communicate with each other.
        - alert: QuorumVipCertificateExpires
          expr: quorumvip_tls_certificate_expiry_timestamp_seconds - time() < {{ $days }} * 86400
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: {{ `The certificate of {{ $labels.node }}'s agent expires in {{ $value | humanizeDuration }}` | quote }}
            description: Agents without a valid certificate are refused. The chart's README explains how to renew the certificate.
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
