# shellcheck shell=bash
# Machines of the test cluster: cp1, cp2 … for the control plane, and the workers n1, n2 …. Sourced by bin/test-cluster.

MACHINE_PATH=/usr/local/sbin:/opt/kubernetes:/usr/sbin:/usr/bin

# number MACHINE: the last octet of its address, as in the guides: 12 for cp2, and 22 for n2.
number() {
    case $1 in
        cp[1-9]) echo "1${1#cp}" ;;
        n[1-9]) echo "2${1#n}" ;;
        *) die "'$1' is not a machine: cp1, cp2 …, n1, n2 …" ;;
    esac
}

address_of() {
    echo "$SUBNET.$(number "$1")"
}

# start_node MACHINE…: powers them on. Each keeps its previous disk, if any, and gets a new network stack.
start_node() {
    local machine
    [[ -e /run/netns/$HUB ]] || die "there is no cluster: run 'bin/test-cluster up' first"
    KUBE_ASSETS=$("$ROOT/bin/lib/kube-assets" --cluster)
    need_kubernetes_images
    for machine in "$@"; do
        power_on "$machine"
    done
    for machine in "$@"; do
        wait_until 120 "$machine has booted (see $RUN/log/node-$machine.log)" on_node "$machine" test -e /run/booted
    done
}

power_on() {
    local machine=$1 number namespace=$PREFIX-$1
    number=$(number "$machine")
    [[ ! -f $RUN/node-$machine.pid ]] || die "$machine is running"
    mkdir -p "$RUN/$machine"/{upper,work,root,containerd,kubelet}
    plug_in "$namespace" "$number"
    in_hub ip route replace "10.244.$number.0/24" via "$SUBNET.$number"
    # The TTL of a reply tells the observer which machine sent it.
    ip netns exec "$namespace" sysctl -qw net.ipv4.ip_forward=1 "net.ipv4.ip_default_ttl=1$number"
    make_cgroups "$namespace"
    # Not 'ip netns exec', which would mount a /sys without the cgroups.
    start "node-$machine" nsenter --net="/run/netns/$namespace" unshare --mount --pid --uts --ipc --fork --kill-child \
        env -i "PATH=$MACHINE_PATH:/sbin:/bin" bash "$ROOT/e2e/kubeadm/machine/init" \
        "$machine" "$number" "$RUN" "$ROOTFS" "$KUBE_ASSETS" "$KUBE_IMAGES" "$ROOT" "$namespace"
}

# kill_node MACHINE…: cuts their power. The links go down first, so that no peer sees a connection close.
kill_node() {
    local machine init
    for machine in "$@"; do
        [[ -f $RUN/node-$machine.pid ]] || die "$machine is not running"
        partition "$machine" down
    done
    for machine in "$@"; do
        init=$(init_of "$machine") || true
        stop "node-$machine"
        [[ -z $init ]] || wait_until 60 "the processes of $machine have ended" has_ended "$init"
        in_hub ip link delete "v$(number "$machine")"
        ip netns delete "$PREFIX-$machine"
        remove_cgroups "$PREFIX-$machine"
    done
}

# Prints the init process of the machine's PID namespace. Killing it kills all other processes.
init_of() {
    local parent
    parent=$(cat "$RUN/node-$1.pid" 2> /dev/null) || die "$1 is not running"
    pgrep --parent "$parent"
}

# on_node MACHINE COMMAND…: runs it there as root.
on_node() {
    local init
    init=$(init_of "$1") || return
    nsenter --target "$init" --mount --pid --uts --ipc --net -- \
        env -i HOME=/root "PATH=$MACHINE_PATH" KUBECONFIG=/etc/kubernetes/admin.conf "${@:2}"
}

# partition MACHINE up|down
partition() {
    in_hub ip link set "v$(number "$1")" "$2"
}

# running_machines [cp|n]
running_machines() {
    local path
    for path in "$RUN/node-${1:-}"*.pid; do
        [[ -f $path ]] || continue
        path=${path##*/node-}
        printf '%s\n' "${path%.pid}"
    done
}

running_nodes() {
    running_machines n
}

# make_cgroups NAME: in each hierarchy of cgroup v1, or in the only one of v2. By default a whole machine would get no more CPU
# time than one thread of a busy host, so it is weighted as four.
make_cgroups() {
    local hierarchy
    if [[ -f /sys/fs/cgroup/cgroup.controllers ]]; then
        mkdir -p "/sys/fs/cgroup/$1"
        [[ ! -f /sys/fs/cgroup/$1/cpu.weight ]] || echo 400 > "/sys/fs/cgroup/$1/cpu.weight"
        return
    fi
    for hierarchy in /sys/fs/cgroup/{cpu,cpuacct,cpuset,memory,devices,freezer,blkio,pids,systemd}; do
        [[ ! -d $hierarchy ]] || mkdir -p "$hierarchy/$1"
    done
    echo 4096 > "/sys/fs/cgroup/cpu/$1/cpu.shares"
    cat /sys/fs/cgroup/cpuset/cpuset.cpus > "/sys/fs/cgroup/cpuset/$1/cpuset.cpus"
    cat /sys/fs/cgroup/cpuset/cpuset.mems > "/sys/fs/cgroup/cpuset/$1/cpuset.mems"
}

# remove_cgroups PREFIX
remove_cgroups() {
    local cgroup
    for cgroup in /sys/fs/cgroup/"$1"* /sys/fs/cgroup/*/"$1"*; do
        [[ ! -d $cgroup ]] || find "$cgroup" -depth -type d -exec rmdir {} + 2> /dev/null || true
    done
}
