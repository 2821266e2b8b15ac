# The agent's configuration. 'quorumvip init' and 'quorumvip join' write it; or write it yourself, the same for all machines, and
# 'systemctl enable --now quorumvip'. 'quorumvip start --help' lists all settings, 'quorumvip doctor' what is missing.
# Variables in /etc/quorumvip/quorumvip.env, such as QUORUMVIP_LOG_LEVEL=debug, win over what is here.
data-dir: /var/lib/quorumvip

# The machines that found the cluster, each by its own address: an agent finds which one it is. An odd number of them.
#initial-peers: [192.0.2.11:8800, 192.0.2.12:8800, 192.0.2.13:8800]

# The interface that virtual IPs are bound to: 'auto' is the one with this machine's address from above.
iface: auto

# The same file on all machines: head -c 32 /dev/urandom | base64 > /etc/quorumvip/cluster.secret
# Readable by the user quorumvip alone: chown quorumvip: and chmod 0600.
cluster-secret-file: /etc/quorumvip/cluster.secret

# How soon a dead machine's virtual IPs move: fast, balanced or conservative.
#failover-profile: balanced
