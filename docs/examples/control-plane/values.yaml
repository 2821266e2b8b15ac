# Helm values for static Pods with a configuration for each machine. See docs/kubernetes/CONTROL-PLANE.md.
agent:
  failoverProfile: balanced            # must match the static Pods' --failover-profile
clusterSecret: {existingSecret: quorum-vip-secret}                              # with the key secret
tls:
  mode: existing
  existing: {agentSecret: quorum-vip-agent, operatorSecret: quorum-vip-operator} # with tls.crt, tls.key and ca.crt
