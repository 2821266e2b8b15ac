apiVersion: v1
kind: Pod
metadata:
  name: quorum-vip-agent
  # The operator looks for agents here as well as in its own namespace.
  namespace: kube-system
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/component: agent
    app.kubernetes.io/instance: control-plane
  annotations:
    kubectl.kubernetes.io/default-container: agent
spec:
  ${pod-spec}
