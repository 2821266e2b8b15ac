# shellcheck shell=bash
# Nodes of the test cluster. Sourced by bin/test-cluster.

# number NODE: of n2, 2.
number() {
    [[ $1 =~ ^n([1-9])$ ]] || die "'$1' is no node: n1, n2 …"
    printf '%s' "${BASH_REMATCH[1]}"
}

start_node() {
    local node=$1 number namespace=$PREFIX-$1 data=$RUN/$1
    number=$(number "$node")
    [[ ! -f $RUN/node-$node.pid ]] || die "$node is running"
    [[ -f $RUN/admin.kubeconfig ]] || die "there is no cluster: run 'bin/test-cluster up' first"
    : "${KUBE_ASSETS:=$("$ROOT/bin/lib/kube-assets" --cluster)}"
    mkdir -p "$data"/{upper,work,root,containerd,kubelet}
    if [[ ! -e /run/netns/$namespace ]]; then
        ip netns add "$namespace"
        plug_in "$namespace" $((10 + number))
        in_hub ip route replace "10.244.$number.0/24" via "$SUBNET.$((10 + number))"
        ip netns exec "$namespace" sysctl -qw net.ipv4.ip_forward=1
        identity "$node" "/O=system:nodes/CN=system:node:$node"
    fi
    make_cgroups "$PREFIX-$node"
    # Not 'ip netns exec', which would mount a /sys without the cgroups.
    start "node-$node" nsenter --net="/run/netns/$namespace" unshare --mount --pid --uts --ipc --fork --kill-child \
        bash "$ROOT/bin/lib/cluster/node-init.sh" "$node" "$SUBNET.$((10 + number))" "$number" "$RUN" "$ROOTFS" "$KUBE_ASSETS" "$PREFIX-$node"
}

nodes_ready() {
    [[ $(kube get nodes --no-headers | awk '$2 == "Ready"' | wc -l) == "$1" ]]
}

# A controller that gives nodes their networks would not know which ones their Pods have here.
tell_pod_networks() {
    local node network
    for node in $(running_nodes); do
        network=10.244.$(number "$node").0/24
        kube patch node "$node" --patch "{\"spec\": {\"podCIDR\": \"$network\", \"podCIDRs\": [\"$network\"]}}" > /dev/null
    done
}

# The first process of the node's own process namespace: all others end with it.
init_of() {
    local parent
    parent=$(cat "$RUN/node-$1.pid" 2> /dev/null) || die "$1 is not running"
    pgrep --parent "$parent" | head -n 1
}

on_node() {
    local init
    init=$(init_of "$1")
    shift
    nsenter --target "$init" --mount --pid --uts --ipc --net -- "$@"
}

kill_node() {
    stop "node-$1"
}

# partition NODE up|down
partition() {
    in_hub ip link set "v$((10 + $(number "$1")))" "$2"
}

running_nodes() {
    local path
    for path in "$RUN"/node-*.pid; do
        path=${path##*/node-}
        printf '%s\n' "${path%.pid}"
    done
}

load_image() {
    local file=$1 node
    [[ -f $file ]] || die "there is no file $file"
    cp "$file" "$RUN/images/"
    for node in $(running_nodes); do
        on_node "$node" ctr --namespace k8s.io images import "/images/${file##*/}" > "$RUN/log/import-$node.log" 2>&1 ||
            die "$node cannot import $file: $(tail -n 3 "$RUN/log/import-$node.log")"
    done
}

# The image that keeps a Pod's namespaces: sleep(1) of the nodes' Debian.
make_pause_image() {
    local tree=$RUN/pause
    mkdir -p "$tree/bin" "$tree/lib64" "$tree/lib/x86_64-linux-gnu"
    cp "$ROOTFS/usr/bin/sleep" "$tree/bin/"
    cp -L "$ROOTFS"/lib64/ld-linux-x86-64.so.2 "$tree/lib64/"
    cp -L "$ROOTFS"/usr/lib/x86_64-linux-gnu/libc.so.6 "$tree/lib/x86_64-linux-gnu/"
    make_image pause '"User":"65535:65535","Entrypoint":["/bin/sleep","infinity"]'
    mv "$RUN/pause.tar" "$RUN/images/"
}

# make_image NAME RUN: localhost/NAME:1 in NAME.tar, from the tree of that name; RUN is how it is run, as for write_image.
make_image() {
    # shellcheck source=bin/lib/image/archive.sh
    source "$ROOT/bin/lib/image/archive.sh"
    OWN_PATHS=() CAPABLE_PATHS=()
    write_layer "$RUN/$1" "$RUN/$1.layer" .
    write_image "$RUN/$1.tar" "localhost/$1:1" amd64 0 "$2" "$RUN/$1.layer" > "$RUN/log/$1.log" 2>&1 ||
        die "cannot make the image $1: $(tail -n 3 "$RUN/log/$1.log")"
}

# A cgroup for each node, in each hierarchy that there is.
make_cgroups() {
    local hierarchy
    if [[ -f /sys/fs/cgroup/cgroup.controllers ]]; then
        mkdir -p "/sys/fs/cgroup/$1"
        return
    fi
    for hierarchy in /sys/fs/cgroup/{cpu,cpuacct,cpuset,memory,devices,freezer,blkio,pids,systemd}; do
        [[ ! -d $hierarchy ]] || mkdir -p "$hierarchy/$1"
    done
    cat /sys/fs/cgroup/cpuset/cpuset.cpus > "/sys/fs/cgroup/cpuset/$1/cpuset.cpus"
    cat /sys/fs/cgroup/cpuset/cpuset.mems > "/sys/fs/cgroup/cpuset/$1/cpuset.mems"
}

remove_cgroups() {
    local cgroup
    for cgroup in /sys/fs/cgroup/"$PREFIX"-n* /sys/fs/cgroup/*/"$PREFIX"-n*; do
        [[ ! -d $cgroup ]] || find "$cgroup" -depth -type d -exec rmdir {} + 2> /dev/null || true
    done
}
