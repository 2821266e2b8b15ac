# Prefers node-a. After a failure, the address returns when node-a has been available for 30 s.
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIP
metadata:
  name: preferred
spec:
  addresses:
    - 192.0.2.8/24
  preferredNodes:
    - node-a
    - node-b
  preemption:
    policy: Delayed
    delay: 30s
  # The VirtualIP is not accepted if the agents use a different failover profile.
  failover:
    profile: Balanced
