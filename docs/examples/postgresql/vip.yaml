# A VIP that follows PostgreSQL's primary. Apply it with: quorumvip vip set db --file vip.yaml
address: 192.0.2.7/24
healthChecks:
  - name: primary
    exec:
      command: [/usr/bin/psql, -Xw, "dbname=postgres target_session_attrs=primary", -c, "SELECT 1"]
    role: true
    timeout: 3s
  - name: running
    listening: {port: 5432}
