# A minimal VirtualIP: one address, on any node.
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIP
metadata:
  name: web
spec:
  addresses:
    - 192.0.2.5/24
