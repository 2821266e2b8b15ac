# shellcheck shell=bash
# Reinstalls the chart, and then rebuilds the Kubernetes cluster on the same machines. Sourced by bin/test-cluster.

# An address that only the first Kubernetes cluster has.
FORMER_VIP=$SUBNET.53

reinstall_and_rebuild() {
    local before node
    kube apply -f - > /dev/null << YAML
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIP
metadata: {name: former}
spec: {addresses: [$FORMER_VIP/24]}
YAML
    wait_until 60 "$FORMER_VIP answers" answers "$FORMER_VIP"
    before=$(recorded_cluster)

    say "reinstalling the chart in the same cluster, without its ConfigMap"
    kube delete validatingadmissionpolicy quorum-vip-uninstall > /dev/null
    await_no_uninstall_guard
    logged helm helm uninstall quorum-vip --namespace "$RELEASE_NAMESPACE"
    wait_until 120 "the release's Pods are gone" has_no_pods
    [[ $(ready_condition former status) != True ]] || die "a VirtualIP is still ready without agents"
    kube -n "$RELEASE_NAMESPACE" delete configmap quorum-vip-cluster > /dev/null
    install_chart
    all_agents_ready
    wait_until 120 "the operator has recorded the same cluster again" is_recorded "$before"

    say "kubeadm reset on all machines, and a new cluster in which n1 and n2 still have their data"
    rebuild_kubernetes
    on_node n3 rm -rf /var/lib/quorumvip
    install_despite_pod_security
    all_agents_ready
    wait_until 120 "$VIP answers" answers "$VIP"
    [[ $(recorded_cluster) != "$before" ]] || die "the operator has adopted the former cluster"
    [[ -z $(holders "$FORMER_VIP") ]] || die "$FORMER_VIP of the former cluster is bound"
    for node in n1 n2; do
        logged "$node" on_node "$node" bash -c 'ls /var/lib/quorumvip/other-cluster-*/identity'
    done
    say "the former cluster's data was set aside, and a new cluster serves $VIP"
}

recorded_cluster() {
    kube -n "$RELEASE_NAMESPACE" get configmap quorum-vip-cluster -o jsonpath='{.data.clusterId}'
}

is_recorded() {
    [[ $(recorded_cluster) == "$1" ]]
}

has_no_pods() {
    local pods
    pods=$(kube -n "$RELEASE_NAMESPACE" get pods -o name) && [[ -z $pods ]]
}

# ready_condition VIRTUALIP FIELD
ready_condition() {
    kube get virtualip "$1" -o jsonpath="{.status.conditions[?(@.type=='Ready')].$2}"
}

rebuild_kubernetes() {
    local machine workers
    mapfile -t workers < <(running_nodes)
    for machine in "${workers[@]}" cp1; do
        logged "$machine" on_node "$machine" kubeadm reset --force
    done
    # After a reboot, kube-proxy has the new cluster's credentials.
    kill_node "${workers[@]}"
    start_hosted_control_plane
    start_node "${workers[@]}"
    join_workers "${workers[@]}"
}

# Installs into a namespace that refuses the agents, and runs the command that the VirtualIP's status recommends.
install_despite_pod_security() {
    kube create namespace "$RELEASE_NAMESPACE" > /dev/null
    kube label namespace "$RELEASE_NAMESPACE" pod-security.kubernetes.io/enforce=baseline > /dev/null
    logged helm helm install quorum-vip "$ROOT/charts/quorum-vip" --namespace "$RELEASE_NAMESPACE"
    kube apply -f "$ROOT/docs/examples/kubernetes/virtualip.yaml" > /dev/null
    wait_until 180 "the VirtualIP names Pod Security" pod_security_advice
    logged guides eval "$(pod_security_advice)"
}

pod_security_advice() {
    ready_condition web message | sed -n 's/^Pod Security .* run: //p' | grep .
}
