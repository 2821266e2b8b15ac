# Adopts the API servers' existing virtual IP. Deleting this resource removes the address. See docs/kubernetes/CONTROL-PLANE.md.
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIP
metadata: {name: control-plane}
spec:
  addresses: [192.0.2.5/24]
  nodeExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
  healthChecks:
    - name: apiserver
      http: {port: 6443, scheme: HTTPS, path: /readyz, tls: {skipVerify: true}}
      interval: 1s
      timeout: 1s
  ifNoneHealthy: Stay
