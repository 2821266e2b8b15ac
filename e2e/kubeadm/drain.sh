# shellcheck shell=bash
# The part 'drain': a majority of the voters gets a plain 'kubectl drain', and then loses power. Sourced by bin/test-cluster.

# drain_and_power_off IMAGE: four nodes have three voters and a spare.
drain_and_power_off() {
    local drained spare node
    cluster_up --nodes 4
    give_image "$1"
    install_first "$ROOT"
    first_virtual_ip
    wait_until 120 "the cluster has three voters and a spare" has_three_voters
    mapfile -t drained < <(listed_as voters | head -n 2)
    spare=$(listed_as spares)
    say "kubectl drain ${drained[*]}, which both vote"
    for node in "${drained[@]}"; do
        logged drain kube drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=120s
    done
    wait_until 120 "$spare has taken a vote over" has_three_voters "$spare"
    say "the power of ${drained[*]} fails"
    kill_node "${drained[@]}"
    # Longer than a lease, so that only a renewed one can serve.
    sleep 2
    wait_until 10 "$VIP answers" answers "$VIP"
    say "  $VIP answers"
}

roster() {
    kube -n "$RELEASE_NAMESPACE" get configmap quorum-vip-cluster -o "jsonpath={.data.$1}"
}

# listed_as voters|spares: prints those nodes, one on each line.
listed_as() {
    roster "$1" | grep -o 'n[1-9]'
}

# has_three_voters [NODE]: succeeds if there are three voters and a spare, no change is in progress, and that node votes.
has_three_voters() {
    local voters
    voters=$(listed_as voters)
    [[ $(wc -w <<< "$voters") == 3 && $voters == *"${1:-}"* && -n $(listed_as spares) && -z $(roster votersChanging) ]]
}
