# shellcheck shell=bash
# Creates and removes the test cluster and its network. Sourced by bin/test-cluster.

cluster_up() {
    local nodes=3 mode=${PROXY_MODES[0]} workers
    while (($# > 0)); do
        case $1 in
            --nodes) nodes=${2:?--nodes needs a number} && shift 2 ;;
            --proxy-mode) mode=${2:?--proxy-mode needs a MODE} && shift 2 ;;
            *) die "unknown option $1" ;;
        esac
    done
    [[ $nodes =~ ^[1-9]$ ]] || die "--nodes: from 1 to 9, not '$nodes'"
    mode=$(usable_proxy_mode "$mode")
    make_empty_cluster
    local began=$SECONDS
    mapfile -t workers < <(seq -f 'n%g' "$nodes")
    start_node cp1 "${workers[@]}"
    start_hosted_control_plane
    configure_proxies "$mode"
    join_workers "${workers[@]}"
    proxies_are_up "$mode"
    say "$nodes nodes are ready after $((SECONDS - began)) s"
}

need_no_cluster() {
    [[ ! -e /run/netns/$HUB ]] || die "a cluster is up already; 'bin/test-cluster down' removes it"
}

# A trap for EXIT: removes the cluster. After a failure its logs are kept.
cluster_down_at_exit() {
    local status=$? kept=$CLUSTER_CACHE/failed node
    if ((status != 0)) && [[ -d $RUN/log ]]; then
        kube --request-timeout=5s get nodes,pods,services,events,virtualips --all-namespaces -o wide > "$RUN/log/objects.log" 2>&1 || true
        for node in "$RUN"/{cp,n}[1-9]; do
            cp -r "$node/upper/var/log" "$RUN/log/${node##*/}" 2> /dev/null || true
        done
        rm -rf "$kept"
        mv "$RUN/log" "$kept"
        say "the logs are now in $kept"
    fi
    cluster_down
}

cluster_down() {
    local path machine
    for machine in $(running_machines); do
        [[ ! -e /run/netns/$PREFIX-$machine ]] || kill_node "$machine"
    done
    for path in "$RUN"/*.pid; do
        path=${path##*/}
        stop "${path%.pid}"
    done
    for path in /run/netns/"$PREFIX"-*; do
        [[ ! -e $path ]] || ip netns delete "${path##*/}"
    done
    remove_cgroups "$PREFIX-"
    rm -rf "$RUN"
}

# Creates the network, without machines. The hub switches between the machines and routes between their Pods. It has no route to the
# host.
make_empty_cluster() {
    need_no_cluster
    need_cluster_tools
    # This directory is left over if the host lost power.
    rm -rf "$RUN"
    mkdir -p "$RUN"/{log,images,proxy}
    ip netns add "$HUB"
    in_hub ip link set lo up
    in_hub ip link add br0 type bridge
    in_hub ip addr add "$SUBNET.1/24" dev br0
    in_hub ip link set br0 up
    in_hub sysctl -qw net.ipv4.ip_forward=1
    plug_in "$CLIENT" 100
}

# plug_in NAMESPACE NUMBER: creates it, with an eth0 whose IP and MAC addresses end in that number.
plug_in() {
    ip netns add "$1"
    ip link add "v${2}" netns "$HUB" type veth peer name eth0 address "$(printf '02:00:00:00:00:%02x' "$2")" netns "$1"
    in_hub ip link set "v${2}" master br0 up
    ip -n "$1" link set lo up
    ip -n "$1" addr add "$SUBNET.$2/24" dev eth0
    ip -n "$1" link set eth0 up
    ip -n "$1" route add default via "$SUBNET.1"
}
