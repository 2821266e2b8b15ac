# The default values of 0.5.0.
nameOverride: ""
fullnameOverride: ""
image:
  repository: ghcr.io/quorum-vip/quorum-vip
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []
agent:
  interface: auto
  clusterPort: 8800
  restPort: 9900
  dataDirectory: /var/lib/quorumvip
  ipv6: false
  failoverProfile: balanced
  kernelFence: auto
  maxVoters: 5
  drainOnStop: false
  zoneLabel: topology.kubernetes.io/zone
  allowExecChecks: false
  hostPID: false
  logFormat: json
  logLevel: info
  nodeSelector:
    kubernetes.io/os: linux
  tolerations:
    - operator: Exists
  affinity: {}
  allowRemovingVoters: false
  seLinuxOptions: {}
  priorityClassName: system-node-critical
  maxUnavailable: 1
  minReadySeconds: 10
  terminationGracePeriodSeconds: 20
  resources:
    requests:
      cpu: 250m
      memory: 160Mi
    limits:
      memory: 256Mi
  podAnnotations: {}
  podLabels: {}
  extraEnv: []
operator:
  replicas: 2
  founders: 3
  moveControlPlane: false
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
  podDisruptionBudget:
    enabled: false
  serviceAccount:
    name: ""
    annotations: {}
pools: {}
renderCrds: true
services:
  withoutClass: false
  honourExcludeLabel: true
  portsOnly: true
  egressExcept: []
bgp:
  peers: []
  localAs: 0
  peerAs: 0
  passwordSecret: ""
  bfd: false
  holdTime: ""
  keepaliveTime: ""
  peerPort: 0
  localPort: 0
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
clusterSecret:
  existingSecret: ""
tls:
  mode: helm
  helm:
    validityDays: 3650
  certManager:
    issuerRef: {}
    duration: 2160h
    renewBefore: 720h
  existing:
    agentSecret: ""
    operatorSecret: ""
metrics:
  podMonitor:
    enabled: false
    interval: 15s
    labels: {}
  prometheusRule:
    enabled: false
    labels: {}
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"
networkPolicy:
  enabled: false
