# IPv4 and IPv6 addresses for an ingress controller that runs with hostNetwork. Both addresses stay on one node. That node
# must have the label and pass the health check.
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIP
metadata:
  name: ingress
spec:
  addresses:
    - 192.0.2.6/24
    - 2001:db8::6/64
  interfaceBySubnet: true
  nodeSelector:
    node-role.example.com/ingress: "true"
  healthChecks:
    - name: ready
      http:
        port: 10254
        path: /healthz
      interval: 1s
      timeout: 500ms
