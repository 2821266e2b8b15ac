# shellcheck shell=bash
# The part 'returning': a Node is deleted, and returns with the agent's data. Sourced by bin/test-cluster.

delete_and_return_nodes() {
    node_returns n2 "is switched off, deleted and switched on again" kill_node boot_and_register
    node_returns n3 "is reset, deleted and joined again with kubeadm" reset_worker join_workers
    say "restarting all agents"
    kube -n "$RELEASE_NAMESPACE" rollout restart daemonset/quorum-vip-agent > /dev/null
    logged rollout kube -n "$RELEASE_NAMESPACE" rollout status daemonset/quorum-vip-agent --timeout=300s
    wait_until 60 "$VIP answers" answers "$VIP"
}

# node_returns NODE WHAT LEAVE RETURN: the last two are commands that take the node's name.
node_returns() {
    local node=$1 before
    settled
    wait_until 120 "$node is a member" in_roster "$node"
    before=$(agent_identity "$node")
    say "$node $2"
    "$3" "$node"
    kube delete node "$node" > /dev/null
    wait_until 180 "the member $node is removed" not_in_roster "$node"
    # Otherwise the garbage collector may delete the Pod just after it has started again.
    wait_until 180 "the agent's Pod on $node is deleted" has_no_agent_pod "$node"
    wait_until 60 "$VIP answers" answers "$VIP"
    "$4" "$node"
    wait_until 180 "the agent on $node is ready" agent_is_ready "$node"
    wait_until 120 "$node is a member again" in_roster "$node"
    [[ $(agent_identity "$node") != "$before" ]] || die "$node still has the identity of the removed member"
    say "  $node has joined as a new member"
}

boot_and_register() {
    start_node "$1"
    await_nodes "$1"
}

reset_worker() {
    logged "$1" on_node "$1" kubeadm reset --force
}

agent_identity() {
    on_node "$1" cksum /var/lib/quorumvip/identity
}

in_roster() {
    [[ ,$(roster voters),$(roster spares), == *",$1,"* ]]
}

# The roster is empty while the operator sees no quorum.
not_in_roster() {
    local names
    names=$(kube -n "$RELEASE_NAMESPACE" get configmap quorum-vip-cluster -o 'jsonpath={.data.voters},{.data.spares}') &&
        [[ $names != , && ,$names, != *",$1,"* ]]
}

has_no_agent_pod() {
    local pods
    pods=$(pod_on "$1") && [[ -z $pods ]]
}
