# shellcheck shell=bash
# kube-proxy on the nodes of the test cluster. They share its configuration. Sourced by bin/test-cluster.

# The first mode is kube-proxy's default.
PROXY_MODES=(iptables nftables ipvs)
NO_IPVS="this machine's kernel has no IPVS (ip_vs)"

# kernel_has MODE: checks only IPVS, because the agents have the same requirements as the other modes.
kernel_has() {
    [[ $1 != ipvs || -e /proc/net/ip_vs ]] || modprobe --quiet ip_vs 2> /dev/null
}

# usable_proxy_mode MODE: prints MODE, or the default if the kernel does not support it.
usable_proxy_mode() {
    [[ " ${PROXY_MODES[*]} " == *" $1 "* ]] || die "--proxy-mode: one of ${PROXY_MODES[*]}, not '$1'"
    if kernel_has "$1"; then
        printf '%s' "$1"
    else
        say "$NO_IPVS: kube-proxy runs in the mode ${PROXY_MODES[0]}"
        printf '%s' "${PROXY_MODES[0]}"
    fi
}

# configure_proxies MODE: each running kube-proxy exits when it sees the change, and its node restarts it.
configure_proxies() {
    # maxPerCore is 0, because the conntrack limit applies to the whole host.
    cat > "$RUN/proxy/config.yaml" << PROXY
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: $1
clientConnection: {kubeconfig: /etc/kube-proxy/kubeconfig}
clusterCIDR: 10.244.0.0/16
conntrack: {maxPerCore: 0}
ipvs: {strictARP: true}
PROXY
}

# switch_proxies MODE
switch_proxies() {
    configure_proxies "$1"
    proxies_are_up "$1"
}

proxies_are_up() {
    wait_until 60 "kube-proxy runs in the mode $1 on all nodes (see their /var/log/kube-proxy.log)" proxies_run_in "$1"
}

proxies_run_in() {
    local node
    for node in $(running_nodes); do
        [[ $(on_node "$node" busybox wget -q -T 1 -O - http://127.0.0.1:10249/proxyMode) == "$1" ]] || return
    done
}
