# A VIP that follows Patroni's primary. Apply it with: quorumvip vip set db --file vip.yaml
address: 192.0.2.7/24
healthChecks:
  - name: primary
    http: {port: 8008, path: /primary}
    role: true
    interval: 500ms
    timeout: 400ms
    failures: 2
    successes: 1
  - name: running
    http: {port: 8008, path: /health}
ifNoneHealthy: release
lockDelay: 1s
