# Helm validates these values against values.schema.json.

nameOverride: ""
fullnameOverride: ""

image:
  repository: ghcr.io/quorum-vip/quorum-vip
  # An empty tag means the chart's appVersion. A digest (sha256:…) takes precedence over the tag.
  # With a digest, also set the tag to the image's version. Otherwise, nodes do not set aside the data of an earlier cluster.
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

agent:
  # The default interface for virtual IPs. auto selects the interface that carries the node's own address. If you name
  # an interface, the agent does not start on nodes that lack that interface.
  interface: auto
  # Host ports. The agents talk to each other on clusterPort (TCP and UDP). The operator connects to restPort (HTTPS).
  clusterPort: 8800
  restPort: 9900
  # The agent's data directory on the node. Never share this directory, and never restore it from a backup.
  dataDirectory: /var/lib/quorumvip
  # Whether the nodes' addresses (status.hostIP) are IPv6.
  ipv6: false
  # fast, balanced or conservative. The profile determines the failover time.
  failoverProfile: balanced
  # auto, required or "off". Quote "off", because YAML reads off as false.
  kernelFence: auto
  # The maximum number of voters. Must be odd. Agents that do not vote can still hold virtual IPs.
  maxVoters: 5
  # Whether a stopping agent counts as drained. The cluster then cannot start without the node that stopped last.
  drainOnStop: false
  # How long `helm rollback` remains possible after an upgrade. New features are enabled only afterwards.
  downgradeWindow: 24h
  # The node label for spreading founders and voters across zones.
  zoneLabel: topology.kubernetes.io/zone
  # Whether health checks may run programs in the agent's container. The container has no shell.
  allowExecChecks: false
  # Whether the agent can see the node's processes. Required for process health checks.
  hostPID: false
  logFormat: json
  logLevel: info
  # The nodes that run an agent. By default, agents run on all Linux nodes, including control plane nodes.
  nodeSelector:
    kubernetes.io/os: linux
  tolerations:
    - operator: Exists
  affinity: {}
  # The chart refuses an upgrade that would remove the agent from at least half of the voters. Set to true to skip this
  # check.
  allowRemovingVoters: false
  # If SELinux is enforcing, set this to {type: spc_t}. Otherwise the agent cannot write to its data directory.
  seLinuxOptions: {}
  priorityClassName: system-node-critical
  # The number of agents that a rolling update stops at the same time. With 1, each agent hands over its virtual IPs
  # first, and a majority of the voters keeps running.
  maxUnavailable: 1
  # How long an agent must be ready before a rolling update continues. The delay lets the new agent warm up, so that it
  # can quickly take over the next node's virtual IPs.
  minReadySeconds: 10
  # A stopping agent hands over its virtual IPs, and waits up to 30 seconds for its vote to move.
  terminationGracePeriodSeconds: 45
  resources:
    requests:
      cpu: 250m
      memory: 160Mi
    limits:
      memory: 256Mi
  podAnnotations: {}
  podLabels: {}
  # Additional environment variables, as in a Pod.
  extraEnv: []

operator:
  # Only one replica is active at a time.
  replicas: 2
  # The number of agents that found the cluster. Must be odd. The other agents join afterwards. If there are not enough
  # nodes, the operator uses the largest possible odd number.
  founders: 3
  # Whether anyone who may annotate the read-only VirtualIP of a control plane's static Pods can move that address.
  moveControlPlane: false
  # Set to true if the Pod network needs a virtual IP to start. The operator then also tolerates nodes that are not ready.
  # Each replica needs its own node, so set replicas to 1 in a single-node cluster.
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
    # The servers of RKE2 and k3s may have these two taints.
    - key: CriticalAddonsOnly
      operator: Exists
    - key: node-role.kubernetes.io/etcd
      operator: Exists
    - key: node.kubernetes.io/not-ready
      operator: Exists
      effect: NoExecute
      tolerationSeconds: 30
    - key: node.kubernetes.io/unreachable
      operator: Exists
      effect: NoExecute
      tolerationSeconds: 30
  # If empty, the replicas are spread across nodes where possible.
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
  # A budget is optional, because virtual IPs fail over without the operator. With a budget, you cannot drain the last
  # node that can run the operator.
  podDisruptionBudget:
    enabled: false
  serviceAccount:
    # If empty, the chart creates a service account.
    name: ""
    annotations: {}

# The VirtualIPPools to create, as a map from name to spec. For example: {lan: {addresses: [192.0.2.100-192.0.2.120]}}
# With helm template | kubectl apply, run the first installation twice, because the CRD must exist before the pools.
pools: {}

# Whether helm template prints the CRDs. Set it to false if your tool adds the directory crds/ itself and rejects duplicates.
# Kustomize with includeCRDs is such a tool.
renderCrds: true

# Whether an admission policy refuses to uninstall the release, or to delete its namespace, while a VirtualIP exists.
uninstallGuard: true

# Services of type LoadBalancer.
services:
  # Whether to assign addresses to Services that have no loadBalancerClass. If true, no other load balancer may serve
  # those Services.
  withoutClass: false
  # If true, the addresses of new Services are not placed on nodes with the label
  # node.kubernetes.io/exclude-from-external-load-balancers.
  honourExcludeLabel: true
  # If true, only the Service's own ports are reachable at the address of a new Service.
  portsOnly: true
  # Destination networks that are exempt from source NAT for Services with the label quorumvip.io/egress. The nodes'
  # addresses and podCIDRs are always exempt.
  egressExcept: []

# If you configure peers, BIRD runs in each agent's Pod. BIRD announces the virtual IPs that have advertise set to
# Route.
bgp:
  # The routers' addresses. Link-local: fe80::1%eth1. Unnumbered: fe80::%eth1.
  peers: []
  # The AS numbers of the nodes and of the routers. If the numbers are equal, the sessions use iBGP.
  localAs: 0
  peerAs: 0
  # The name of an existing Secret with the TCP MD5 password under the key `password`.
  passwordSecret: ""
  bfd: false
  # The BGP timers. Empty means 90s and 1s.
  holdTime: ""
  keepaliveTime: ""
  # The TCP ports of the routers and of BIRD. 0 means 179.
  peerPort: 0
  localPort: 0
  # Build this image with bin/image --bird. image.pullPolicy and image.pullSecrets also apply to this image.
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
  # The name of an existing Secret with at least 16 bytes under the key `secret`. If empty, the operator generates a
  # random secret.
  existingSecret: ""

tls:
  # The source of the certificates. With helm, the operator creates a CA and the certificates once. With cert-manager,
  # cert-manager issues and renews the certificates. With existing, you provide the certificates.
  mode: helm
  helm:
    validityDays: 3650
  certManager:
    # A CA issuer that is used only for quorum-vip. If empty, the chart creates an issuer.
    issuerRef: {}
    duration: 2160h
    renewBefore: 720h
  existing:
    # The names of two kubernetes.io/tls Secrets, each with tls.crt, tls.key and ca.crt. The certificates must contain
    # the DNS names agent.quorumvip and operator.quorumvip respectively.
    agentSecret: ""
    operatorSecret: ""

metrics:
  # A Prometheus Operator PodMonitor that scrapes the agents and the operator.
  podMonitor:
    enabled: false
    interval: 15s
    labels: {}
  # A PrometheusRule with alerts.
  prometheusRule:
    enabled: false
    labels: {}
  # A Grafana dashboard in a ConfigMap, for Grafana's sidecar.
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"

# A NetworkPolicy for the operator. NetworkPolicies do not apply to the agents, because the agents use the host network.
# Inbound, the policy allows only probes and metrics. Outbound, it allows only agent.restPort and ports 443 and 6443.
# If your API server uses another port, add your own policy.
# README.md lists the firewall rules for the agents.
networkPolicy:
  enabled: false
