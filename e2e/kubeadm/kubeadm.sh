# shellcheck shell=bash
# Forms the test cluster with kubeadm. Sourced by bin/test-cluster.

# A control plane on cp1 that is not a Node, as with managed Kubernetes: its kubelet runs in standalone mode. So the API server
# outlives the faults of the nodes.
start_hosted_control_plane() {
    on_node cp1 tee /etc/default/kubelet > /dev/null << 'DEFAULTS'
KUBELET_EXTRA_ARGS='--kubeconfig= --bootstrap-kubeconfig= --authentication-token-webhook=false --authorization-mode=AlwaysAllow'
DEFAULTS
    logged cp1 on_node cp1 kubeadm init --skip-phases mark-control-plane
    take_credentials cp1
}

# take_credentials MACHINE [--config FILE]: after 'kubeadm init' there, copies what kubectl and kube-proxy need.
take_credentials() {
    on_node "$1" cat /etc/kubernetes/admin.conf > "$RUN/admin.kubeconfig"
    on_node "$1" kubeadm kubeconfig user --client-name system:kube-proxy "${@:2}" > "$RUN/proxy/kubeconfig" 2>> "$RUN/log/$1.log"
    cp "$RUN/log/$1.log" "$RUN/init.log"
}

# printed_by_init PATTERN: the last match in the output of 'kubeadm init'.
printed_by_init() {
    grep -oE -e "$1" "$RUN/init.log" | tail -n 1
}

join_credentials() {
    echo "$(printed_by_init '--token [^ ]+') $(printed_by_init '--discovery-token-ca-cert-hash [^ ]+')"
}

# join_workers MACHINE…: joins them in parallel.
join_workers() {
    local machine join pid pids=()
    read -ra join <<< "$(printed_by_init 'kubeadm join [0-9.:]+') $(join_credentials)"
    for machine in "$@"; do
        logged "$machine" on_node "$machine" "${join[@]}" &
        pids+=($!)
    done
    for pid in "${pids[@]}"; do
        wait "$pid"
    done
    await_nodes "$@"
}

# await_nodes MACHINE…: waits until they are ready, and sets each Node's podCIDR to match its CNI configuration.
await_nodes() {
    local node network
    for node in "$@"; do
        wait_until 120 "the Node $node is ready" kube wait --for=condition=Ready "node/$node" --timeout=10s
        network=10.244.$(number "$node").0/24
        kube patch node "$node" --patch "{\"spec\": {\"podCIDR\": \"$network\", \"podCIDRs\": [\"$network\"]}}" > /dev/null
    done
}

node_names() {
    kube get nodes -o jsonpath='{.items[*].metadata.name}'
}
