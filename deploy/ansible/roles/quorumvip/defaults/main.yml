---
# The cluster secret, at least 16 characters. Required. Keep it in a vault.
quorumvip_secret: ""

# The .deb or .rpm file on the control node. Another version upgrades or downgrades the machines.
# Leave it empty if you install the package in another way.
quorumvip_package: ""

# The inventory group with all machines of the cluster. Each machine may have these host variables:
#   quorumvip_address    the HOST[:PORT] at which the other agents reach it. Default: ansible_host, or its inventory name
#   quorumvip_node_name  its name in the cluster. Default: its inventory name, in lower case
quorumvip_group: quorumvip

# Further keys of /etc/quorumvip/quorumvip.yaml, such as {failover-profile: fast} or {iface: none} for a witness.
quorumvip_settings: {}

# The definitions of the virtual IPs by name, as under 'vips:' in a file for 'quorumvip apply'.
quorumvip_vips: {}

# Whether to delete the virtual IPs that quorumvip_vips does not define. An empty quorumvip_vips deletes nothing.
quorumvip_prune: false

# Whether to apply a definition that leaves a served virtual IP without a node.
quorumvip_force_apply: false

# The names of members to remove permanently. Take them out of the inventory group too.
quorumvip_removed: []

# Variables for the quorumvip command. With TLS, set QUORUMVIP_TLS_CERT_FILE, QUORUMVIP_TLS_KEY_FILE and QUORUMVIP_TLS_CA_FILE.
quorumvip_environment: {}

# Whether to restart an agent even if the cluster may not survive that.
quorumvip_force_restart: false

# How often to ask, two seconds apart, before a wait for an agent or the cluster fails.
quorumvip_retries: 60
