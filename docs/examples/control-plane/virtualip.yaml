# The API servers' virtual IP with k3s or RKE2, or for static Pods with a configuration for each machine.
# See docs/kubernetes/CONTROL-PLANE.md.
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIP
metadata: {name: control-plane}
spec:
  addresses: [192.0.2.5/24]
  interfaceBySubnet: true              # remove this if no interface is in the subnet
  nodeSelector: {quorumvip.io/control-plane: "true"}
  healthChecks:
    - {name: listening, listening: {port: 6443}, interval: 100ms, failureThreshold: 1}
    - name: apiserver
      http: {port: 6443, scheme: HTTPS, path: /readyz, tls: {skipVerify: true}}
      interval: 500ms
      timeout: 500ms
      failureThreshold: 2
  ifNoneHealthy: Stay
