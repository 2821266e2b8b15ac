# The agent's configuration. 'quorumvip init' and 'quorumvip join' add what they need and keep the rest. Or complete it yourself and
# run 'systemctl enable --now quorumvip'. 'quorumvip start --help' lists all settings.
# 'systemctl reload quorumvip' applies hooks, labels, log-level and allowed-check-commands. Other settings need a restart, as do the
# variables in /etc/quorumvip/quorumvip.env, which override this file.
data-dir: /var/lib/quorumvip

# If you do not use 'init' and 'join', list an odd number of machines that create the cluster, including this one.
#initial-peers: [192.0.2.11:8800, 192.0.2.12:8800, 192.0.2.13:8800]

# The interface that virtual IPs are bound to: 'auto' is the one with this machine's cluster address.
iface: auto

# The same file on all machines: head -c 32 /dev/urandom | base64 > /etc/quorumvip/cluster.secret
# Only the user quorumvip may read it: run chown quorumvip: and chmod 0600.
cluster-secret-file: /etc/quorumvip/cluster.secret

# How soon a dead machine's virtual IPs move: fast, balanced or conservative.
#failover-profile: balanced
