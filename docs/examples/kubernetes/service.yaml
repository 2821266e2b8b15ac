# A pool of addresses, and a Service that receives one of them.
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIPPool
metadata:
  name: lan
spec:
  addresses:
    - 192.0.2.100-192.0.2.120
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: LoadBalancer
  loadBalancerClass: quorumvip.io/vip
  externalTrafficPolicy: Local # keeps the address on nodes with a Pod, and preserves client IP addresses
  selector: {app: web}
  ports:
    - port: 80
