apiVersion: v1
kind: ConfigMap
metadata:
  name: quorum-vip-control-plane
  namespace: kube-system
data:
  quorumvip.yaml: |
    ${config}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: quorum-vip-control-plane
  namespace: kube-system
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/component: agent
    app.kubernetes.io/instance: control-plane
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: quorum-vip
      app.kubernetes.io/component: agent
      app.kubernetes.io/instance: control-plane
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 1}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorum-vip
        app.kubernetes.io/component: agent
        app.kubernetes.io/instance: control-plane
      annotations:
        kubectl.kubernetes.io/default-container: agent
    spec:
      ${pod-spec}
