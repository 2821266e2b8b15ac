# Helm values for a cluster whose control-plane nodes already run agents as static Pods. See docs/kubernetes/CONTROL-PLANE.md.
# image: {repository: registry.example/quorum-vip, tag: 0.4.0}      # if you use a registry
agent:
  interface: eth0
  failoverProfile: balanced            # must match the static Pods' --failover-profile
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - {key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}
clusterSecret: {existingSecret: quorum-vip-secret}
tls:
  mode: existing
  existing: {agentSecret: quorum-vip-agent, operatorSecret: quorum-vip-operator}
