# Prometheus alerts for the agents of quorum-vip. Add this file to rule_files, and scrape /metrics of each agent in a job named
# quorumvip. If one Prometheus scrapes several clusters, give their targets different values of the label cluster.
groups:
  - name: quorum-vip
    rules:
      # Only this alert depends on the name of the scrape job.
      - alert: QuorumVipAgentDown
        expr: up{job="quorumvip"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The agent on {{ or $labels.node $labels.instance }} is unreachable"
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
        expr: max by (cluster) (quorumvip_quorum) == 0
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: No agent reaches a majority of the voters
          description: Only virtual IPs with onQuorumLoss set to keep are still served. Restart the failed voters with their existing data directories.
      # Agents that do not vote, or have no quorum, report NaN, which max ignores.
      - alert: QuorumVipSurvivesNoFailure
        expr: max by (cluster) (quorumvip_failure_tolerance) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The cluster cannot survive another failure
          description: If one more node fails, all virtual IPs may go down. For advice, run quorumvip status, or see the FaultTolerant condition of any VirtualIP.
      - alert: QuorumVipNodeWithoutQuorum
        expr: quorumvip_quorum == 0 and on(cluster) max by (cluster) (quorumvip_quorum) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The agent on {{ or $labels.node $labels.instance }} cannot reach a majority of the voters"
          description: The other agents still have a quorum. Check that this node can reach the other nodes on the cluster port.
      - alert: QuorumVipLeaseKeepsExpiring
        expr: increase(quorumvip_lease_expiries_total[15m]) > 2
        labels:
          severity: warning
        annotations:
          summary: "The lease of {{ or $labels.node $labels.instance }} expires repeatedly"
          description: Each expiry interrupts the node's virtual IPs. The node or the network stalls for longer than the lease duration. Choose a slower failover profile.
      - alert: QuorumVipWithoutHolder
        expr: max by (cluster, vip) (quorumvip_vip_holder) == 0
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: "No node holds the virtual IP {{ $labels.vip }}"
          description: "To see the reason, run quorumvip status, or kubectl describe vip {{ $labels.vip }}."
      - alert: QuorumVipTwoHolders
        expr: sum by (cluster, vip) (quorumvip_vip_holder) > 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} nodes report that they hold {{ $labels.vip }}"
          description: If the alert is brief, the nodes were scraped at different times. If onQuorumLoss is keep, two nodes may hold the virtual IP until the quorum returns.
      - alert: QuorumVipKeptWithoutQuorum
        expr: quorumvip_vip_kept_without_quorum == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.node $labels.instance }} keeps {{ $labels.vip }} without a quorum"
          description: Another node may be serving the same virtual IP.
      - alert: QuorumVipConflict
        expr: increase(quorumvip_conflicts_total[5m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.node $labels.instance }} detected an address conflict: {{ $labels.kind }}"
          description: Another machine uses a virtual IP. For its MAC address, run quorumvip status, or see the AddressConflict condition of the VirtualIP.
      - alert: QuorumVipFenceNotArmed
        expr: quorumvip_fence_layer_armed{layer="nftables"} == 0
        for: 5m
        labels:
          severity: info
        annotations:
          summary: "The kernel fence of {{ or $labels.node $labels.instance }} does not work"
          description: The node holds no virtual IPs. If the fence is turned off, it does, but they take about 2.6 s to fail over.
      - alert: QuorumVipNodeUnproven
        expr: quorumvip_proven == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.node $labels.instance }} could not take part in a failover"
          description: The node cannot write to its disk, or cannot open its kernel fence. Run quorumvip status on that node to see the cause.
      - alert: QuorumVipDiskSlow
        expr: quorumvip_disk_sync_seconds >= 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A sync takes {{ $value | humanizeDuration }} on the disk of {{ or $labels.node $labels.instance }}"
          description: A failover may wait for up to ten syncs. Find the process that keeps the disk busy, or use a faster disk.
      - alert: QuorumVipVoterDistant
        expr: quorumvip_distant_voters > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A voter is too far away for a failover to {{ or $labels.node $labels.instance }}"
          description: quorumvip status names the voter, and a failover profile that would work.
      - alert: QuorumVipSecretsDiffer
        expr: increase(quorumvip_datagrams_dropped_total{reason="bad_seal"}[5m]) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.node $labels.instance }} receives datagrams that use a different cluster secret"
          description: Agents with different secrets cannot communicate with each other.
      - alert: QuorumVipCertificateExpires
        expr: quorumvip_tls_certificate_expiry_timestamp_seconds - time() < 60 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ or $labels.node $labels.instance }}'s agent expires in {{ $value | humanizeDuration }}"
          description: Agents without a valid certificate are refused. Renew the certificate. In Kubernetes, the chart's README explains how.
      # These two cover every finding of quorumvip status, including those that have no metric of their own.
      - alert: QuorumVipVerdictCritical
        expr: max by (cluster) (quorumvip_verdict) == 2
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: A virtual IP is not served or not confirmed, or two machines have its role
          description: For the cause and the next step, run quorumvip status, or see the Healthy condition of the VirtualIPs.
      - alert: QuorumVipVerdictWarning
        expr: max by (cluster) (quorumvip_verdict) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Something is broken, or a failover might fail
          description: For the cause and the next step, run quorumvip status, or see the Healthy condition of the VirtualIPs.
