# Follows the primary of a Patroni cluster that uses the host network. ../patroni/README.md explains the timing.
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIP
metadata:
  name: database
spec:
  addresses:
    - 192.0.2.7/24
  healthChecks:
    - name: primary
      http:
        port: 8008
        path: /primary
      role: true
      interval: 500ms
      timeout: 400ms
      failureThreshold: 2
      successThreshold: 1
    - name: running
      http:
        port: 8008
        path: /health
  ifNoneHealthy: Release
