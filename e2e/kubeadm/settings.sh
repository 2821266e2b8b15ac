# shellcheck shell=bash
# Names, paths and shared functions of the test cluster. Sourced by bin/test-cluster.
# shellcheck disable=SC2034

# The prefix of all network namespaces and cgroups that the cluster creates.
PREFIX=qvtc
HUB=$PREFIX-hub
CLIENT=$PREFIX-client
# The subnet of the guides.
SUBNET=192.0.2
CLIENT_IP=$SUBNET.100
CLUSTER_CACHE=$CACHE_DIR/test-cluster
ROOTFS=$CLUSTER_CACHE/rootfs
# The cluster's files. 'down' removes them.
RUN=$CLUSTER_CACHE/run
RELEASE_NAMESPACE=quorum-vip

# Added to the machines' minimal Debian. kube-proxy calls iptables, ipset and nft; tests call busybox and etcdctl.
NODE_PACKAGES=busybox-static,containerd,containernetworking-plugins,etcd-client,etcd-server,ipset,iproute2,iptables,nftables,runc

in_hub() {
    ip netns exec "$HUB" "$@"
}

# as_administrator kubectl|helm ARG…
as_administrator() {
    : "${KUBE_ASSETS:=$("$ROOT/bin/lib/kube-assets" --cluster)}"
    in_hub env "KUBECONFIG=$RUN/admin.kubeconfig" "KUBECACHEDIR=$RUN/kubectl" "$KUBE_ASSETS/$1" "${@:2}"
}

kube() {
    as_administrator kubectl "$@"
}

# logged NAME COMMAND…: appends its output to the log of that name, and shows the log's end if it fails.
logged() {
    "${@:2}" >> "$RUN/log/$1.log" 2>&1 || die "'${*:2}' failed:"$'\n'"$(tail -n 15 "$RUN/log/$1.log")"
}

# wait_until SECONDS WHAT COMMAND…: repeats the command until it succeeds.
wait_until() {
    local deadline=$((SECONDS + $1)) what=$2
    shift 2
    until "$@" > /dev/null 2>&1; do
        ((SECONDS < deadline)) || die "timed out waiting until $what"
        sleep 0.2
    done
}

# start NAME COMMAND…: runs the command in the background. Its log and PID file get that name.
start() {
    local name=$1
    shift
    : > "$RUN/log/$name.log"
    setsid "$@" >> "$RUN/log/$name.log" 2>&1 < /dev/null &
    echo $! > "$RUN/$name.pid"
    # Suppresses the shell's message when the job is killed.
    disown $!
}

# stop NAME: kills the process that 'start' started, if it is still running.
stop() {
    local pid
    [[ -f $RUN/$1.pid ]] || return 0
    pid=$(< "$RUN/$1.pid")
    rm -f "$RUN/$1.pid"
    kill -KILL "$pid" 2> /dev/null || return 0
    for _ in {1..50}; do
        ! has_ended "$pid" || return 0
        sleep 0.1
    done
    say "$1 (process $pid) does not end"
}

# has_ended PID: it is gone, or a zombie.
has_ended() {
    local stat
    stat=$(cat "/proc/$1/stat" 2> /dev/null) || return 0
    [[ $stat == *") Z "* ]]
}

need_cluster_tools() {
    need_program debootstrap debootstrap
    need_program ip iproute2
    need_program curl curl
    need_program sysctl procps
    need_program ping iputils-ping
    KUBE_ASSETS=$("$ROOT/bin/lib/kube-assets" --cluster)
    make_debian
    need_kubernetes_images
}

# Creates the nodes' root file system, or recreates it if the package list has changed.
make_debian() {
    [[ $(cat "$ROOTFS/.complete" 2> /dev/null) != "$NODE_PACKAGES" ]] || return 0
    say "making a Debian for the nodes in $ROOTFS"
    # The Kubernetes images contain files from the root file system.
    rm -rf "$ROOTFS" "$CLUSTER_CACHE/images"
    mkdir -p "$ROOTFS"
    debootstrap --variant=minbase --include="$NODE_PACKAGES" trixie "$ROOTFS" "${DEBIAN_MIRROR:-http://deb.debian.org}/debian" \
        > "$CLUSTER_CACHE/debootstrap.log" 2>&1 || die "debootstrap failed: see $CLUSTER_CACHE/debootstrap.log"
    printf '%s\n' "$NODE_PACKAGES" > "$ROOTFS/.complete"
}
