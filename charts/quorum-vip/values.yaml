# README.md explains every value. values.schema.json refuses impossible ones.

nameOverride: ""
fullnameOverride: ""

image:
  repository: ghcr.io/quorum-vip/quorum-vip
  # The chart's appVersion if empty. A digest, sha256:…, wins over it.
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

agent:
  # The interface for virtual IPs that name none. auto: on each node the one with the node's own address. With a name, the agent
  # does not start on nodes that lack this interface.
  interface: auto
  # Ports of the node: TCP and UDP between the agents, and HTTPS for the operator.
  clusterPort: 8800
  restPort: 9900
  # The agent's data on the node. Never share this directory, and never restore it from a backup.
  dataDirectory: /var/lib/quorumvip
  # Whether the nodes' addresses (status.hostIP) are IPv6.
  ipv6: false
  failoverProfile: balanced
  kernelFence: auto
  # How many agents vote at most; odd. All agents hold virtual IPs.
  maxVoters: 5
  zoneLabel: topology.kubernetes.io/zone
  allowExecChecks: false
  # Whether the agent sees the node's processes. Health checks of the kind process need that.
  hostPID: false
  logFormat: json
  logLevel: info
  # The nodes that run an agent: by default all of them, control planes too.
  nodeSelector:
    kubernetes.io/os: linux
  tolerations:
    - operator: Exists
  affinity: {}
  # An upgrade that takes the agent off half of the voters or more is refused, with the safe order. true skips that check.
  allowRemovingVoters: false
  # {type: spc_t} on nodes with SELinux in enforcing mode, where the agent may not use its directory otherwise.
  seLinuxOptions: {}
  priorityClassName: system-node-critical
  # How many agents an update stops at once. With 1, each hands its virtual IPs over first, and a majority of the voters stays.
  maxUnavailable: 1
  # How long an agent must be ready before an update goes on to the next node. That node may hand its virtual IPs to this one,
  # which is quick only once the agent has warmed up.
  minReadySeconds: 10
  terminationGracePeriodSeconds: 20
  resources:
    requests:
      cpu: 50m
      memory: 160Mi
    limits:
      memory: 256Mi
  podAnnotations: {}
  podLabels: {}
  # Additional environment variables, as in a Pod.
  extraEnv: []

operator:
  replicas: 2
  # How many agents found the cluster; odd. The others join. With fewer nodes, the largest odd number of them founds it.
  founders: 3
  # true: use the node's own network, for clusters whose Pod network needs a virtual IP to start. Two replicas then need two
  # nodes, so set replicas to 1 in a cluster of one node.
  hostNetwork: false
  httpPort: 8080
  logFormat: json
  logLevel: info
  nodeSelector:
    kubernetes.io/os: linux
  tolerations:
    - key: node-role.kubernetes.io/control-plane
      operator: Exists
      effect: NoSchedule
    - key: node.kubernetes.io/not-ready
      operator: Exists
      effect: NoExecute
      tolerationSeconds: 30
    - key: node.kubernetes.io/unreachable
      operator: Exists
      effect: NoExecute
      tolerationSeconds: 30
  # Empty: spread the replicas over nodes if possible.
  affinity: {}
  priorityClassName: system-cluster-critical
  resources:
    requests:
      cpu: 20m
      memory: 160Mi
    limits:
      memory: 320Mi
  podAnnotations: {}
  podLabels: {}
  extraEnv: []
  # Virtual IPs fail over without the operator. With a budget, the last node that can run it cannot be drained.
  podDisruptionBudget:
    enabled: false
  serviceAccount:
    # If empty, the chart makes one.
    name: ""
    annotations: {}

# VirtualIPPools, each name with its spec. For example: {lan: {addresses: [192.0.2.100-192.0.2.120]}}
pools: {}

# Whether helm template prints the CRDs. Set it to false if your tool adds the directory crds/ itself and rejects duplicates.
renderCrds: true

# Services of type LoadBalancer.
services:
  # Whether those without a loadBalancerClass get addresses too. No other load balancer may serve them then.
  withoutClass: false
  # Whether addresses of new ones keep off nodes with the label node.kubernetes.io/exclude-from-external-load-balancers.
  honourExcludeLabel: true
  # Whether other machines reach only the ports of a new Service at its address, and not what else listens on the node.
  portsOnly: true
  # Networks to which Pods keep their own address though their Service has the label quorumvip.io/egress. Those of nodes and their
  # Pods, as far as the nodes' podCIDRs name them, are always among them.
  egressExcept: []

# BIRD beside each agent announces the virtual IPs with advertise: Route. It runs if there are peers.
bgp:
  # The routers' addresses.
  peers: []
  # The nodes' and the routers' AS numbers. Equal ones mean iBGP.
  localAs: 0
  peerAs: 0
  # A Secret of yours with the key `password`, for TCP MD5.
  passwordSecret: ""
  bfd: false
  # bin/image --bird builds it. image.pullPolicy and image.pullSecrets apply.
  image:
    repository: ghcr.io/quorum-vip/quorum-vip-bird
    tag: ""
    digest: ""
  resources:
    requests:
      cpu: 10m
      memory: 16Mi
    limits:
      memory: 128Mi

# The secret that encrypts the agents' UDP datagrams.
clusterSecret:
  # A Secret of yours with the key `secret`, at least 16 bytes. If empty, the operator makes a random one, once.
  existingSecret: ""

tls:
  # helm: the operator makes certificates of a CA of its own, once. cert-manager: cert-manager makes and renews them. existing: you do.
  mode: helm
  helm:
    validityDays: 3650
  certManager:
    # A CA issuer that signs for quorum-vip alone. If empty, the chart makes one.
    issuerRef: {}
    duration: 2160h
    renewBefore: 720h
  existing:
    # Secrets of type kubernetes.io/tls with tls.crt, tls.key and ca.crt, for the DNS names agent.quorumvip and operator.quorumvip.
    agentSecret: ""
    operatorSecret: ""

metrics:
  # Prometheus Operator's PodMonitor for agents and operator.
  podMonitor:
    enabled: false
    interval: 15s
    labels: {}
  # Alerts.
  prometheusRule:
    enabled: false
    labels: {}
  # A Grafana dashboard in a ConfigMap, for Grafana's sidecar.
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"

# For the operator. NetworkPolicies do not apply to agents, which use their nodes' network; README.md says what a firewall must allow.
networkPolicy:
  enabled: false
