# Add this to /etc/quorumvip/quorumvip.yaml on each database server.
allowed-check-commands:
  - [/usr/bin/psql, -Xw, "dbname=postgres target_session_attrs=primary", -c, "SELECT 1"]
