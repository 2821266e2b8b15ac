# shellcheck shell=bash
# The part 'control-plane': kubeadm forms a cluster whose API servers share a VIP, with the commands of the guide. Sourced by
# bin/test-cluster.

CONTROL_PLANE_GUIDE=$ROOT/docs/kubernetes/CONTROL-PLANE.md

# The steps, in order. Each is a function step_NAME, and keeps no state outside the cluster.
CONTROL_PLANE_STEPS=(form doctor purge subnet keepalived per-machine upgrade anonymous restarts data-loss install labels power-cut shutdown
    rotate slips replace recover reset replace-single ca witness)

WORKERS=(n1 n2 n3)

# control_plane [--image FILE] [STEP…]: the cluster stays up, also after a failure.
control_plane() {
    local image='' steps=()
    while (($# > 0)); do
        case $1 in
            --image) image=${2:?--image needs a FILE} && shift 2 ;;
            *)
                [[ " ${CONTROL_PLANE_STEPS[*]} " == *" $1 "* ]] || die "unknown step '$1': there are ${CONTROL_PLANE_STEPS[*]}"
                steps+=("$1") && shift
                ;;
        esac
    done
    ((${#steps[@]} > 0)) || steps=("${CONTROL_PLANE_STEPS[@]}")
    if [[ ${steps[0]} == form ]]; then
        need_no_cluster
        need_image
    else
        [[ -e /run/netns/$OBSERVER ]] || die "there is no such cluster: begin with the step 'form'"
    fi
    run_steps "${steps[@]}"
    summary
}

# run_steps STEP…: 'form' loads $image.
run_steps() {
    local step began
    need_program jq jq
    for step in "$@"; do
        began=$SECONDS
        "step_${step//-/_}"
        never_reached_two_holders
        say "the step '$step' passed in $((SECONDS - began)) s, and no request reached two holders"
    done
}

step_form() {
    make_empty_cluster
    load_image "$image"
    start_observer
    start_node cp1 cp2 cp3
    as_printed cp1 'images label'
    init_by_the_guide cp1
    join_by_the_guide cp2
    join_by_the_guide cp3
    await_control_plane
}

step_install() {
    local cluster
    cluster=$(cluster_id)
    say "three workers join, and deploy/install.yaml is applied"
    start_node "${WORKERS[@]}"
    join_workers "${WORKERS[@]}"
    as_printed "$(first_machine)" 'kubectl apply -f deploy/install.yaml'
    await_installation
    is_still_cluster "$cluster"
    show_virtual_ips >&2
}

# None of these user errors may interrupt the VIP. At the end, the workers and the operator are gone.
step_slips() {
    local cluster began silence node
    cluster=$(cluster_id) began=$(now)
    say "the VirtualIP is edited, and then deleted"
    kube patch virtualip control-plane --type merge --patch "{\"spec\": {\"addresses\": [\"$SUBNET.6/24\"]}}" > /dev/null
    wait_until 90 "the VirtualIP has its address again" shows_control_plane_vip
    kube delete virtualip control-plane --timeout=60s > /dev/null
    wait_until 90 "the VirtualIP is back" shows_control_plane_vip
    say "kubectl delete -f deploy/install.yaml"
    logged slips kube delete -f "$ROOT/deploy/install.yaml" --timeout=180s
    say "helm install, and helm uninstall"
    by_the_guide "$ROOT" charts/quorum-vip/README.md 'helm install quorum-vip charts/quorum-vip'
    await_installation
    logged slips helm uninstall quorum-vip --namespace "$RELEASE_NAMESPACE"
    logged slips kube delete namespace "$RELEASE_NAMESPACE" --timeout=180s
    say "the workers are removed"
    kill_node "${WORKERS[@]}"
    # The first one by command, and the others by deleting their Nodes.
    logged slips on_node "$(first_machine)" quorumvip members remove --yes "${WORKERS[0]}"
    kube delete node "${WORKERS[@]}" > /dev/null
    for node in "${WORKERS[@]}"; do
        wait_until 90 "the member $node is removed" is_no_member "$node"
    done
    await_control_plane
    is_still_cluster "$cluster"
    silence=$(silence_since "$began")
    say "  the longest time without an answer was $silence ms"
    promise "slips with kubectl and Helm: the control plane's VIP without an answer" "$silence" "$PROMISED_FAILOVER"
    ((silence <= LONGEST_OUTAGE)) || die "that is longer than $LONGEST_OUTAGE ms"
}

# As Cluster API does it: a new machine joins, and then an old one leaves.
step_replace() {
    local cluster old new
    cluster=$(cluster_id)
    for old in $(running_machines cp); do
        new=cp$((${old#cp} + 3))
        say "$new replaces $old"
        start_node "$new"
        join_by_the_guide "$new"
        logged "$old" on_node "$old" kubeadm reset --force
        kill_node "$old"
        wait_until 60 "the API server answers at the VIP" api_answers "$VIP"
        as_printed "$new" 'kubectl delete node' "s/cp2/$old/"
        wait_until 90 "the member $old is removed" is_no_member "$old"
        await_control_plane
    done
    is_still_cluster "$cluster"
}

# Resets the only remaining machine. kubeadm does not remove the old cluster's data directory.
step_reset() {
    local machine cluster
    machine=$(first_machine) cluster=$(cluster_id)
    say "kubeadm reset on $machine"
    logged "$machine" on_node "$machine" kubeadm reset --force
    init_by_the_guide "$machine"
    await_control_plane
    [[ $(cluster_id) != "$cluster" ]] || die "$machine is still in the former cluster"
    logged "$machine" on_node "$machine" bash -c 'ls -d /var/lib/quorumvip/other-cluster-*'
}

# as_printed MACHINE TEXT [SED-COMMAND]: runs the guide's block with that text, as root in the checkout on that machine.
as_printed() {
    local commands
    commands=$(guide_commands "$CONTROL_PLANE_GUIDE" "${@:2}")
    logged "$1" on_node "$1" env --chdir /checkout bash -euo pipefail -c "$commands"
}

# write_manifest MACHINE [OPTIONS]
write_manifest() {
    as_printed "$1" 'kubeadm init' "/^kubeadm/d; s| > |${2:+ $2}&|"
}

init_by_the_guide() {
    local began=$SECONDS
    as_printed "$1" 'kubeadm init'
    say "kubeadm init on $1 took $((SECONDS - began)) s"
    take_credentials "$1"
    configure_proxies "${PROXY_MODES[0]}"
    await_nodes "$1"
}

# join_by_the_guide MACHINE [MANIFEST-OPTIONS]
join_by_the_guide() {
    local began=$SECONDS
    as_printed "$1" 'kubeadm join' "s| > |${2:+ $2}&|; s/…/$(join_credentials) $(printed_by_init '--certificate-key [0-9a-f]+')/"
    say "kubeadm join on $1 took $((SECONDS - began)) s"
    await_nodes "$1"
    wait_until 120 "$1 is a member" is_live_member "$1"
}

first_machine() {
    running_machines cp | sed -n 1p
}

# status JQ-FILTER [MACHINE]: from that machine's agent, or the first one's. Polling with curl costs far less CPU than the command line.
# STATUS_TLS may name another directory with the machine's certificate.
status() {
    local machine=${2:-$(first_machine)} tls
    tls=/proc/$(init_of "$machine")/root${STATUS_TLS:-/run/quorumvip-control-plane/tls}
    ip netns exec "$CLIENT" curl --silent --fail --insecure --max-time 3 --cert "$tls/tls.crt" --key "$tls/tls.key" \
        "https://$(address_of "$machine"):9900/v1/status" | jq --exit-status --raw-output "$1"
}

cluster_id() {
    status .clusterId
}

# is_still_cluster ID: checks that every control-plane machine is a member of that cluster.
is_still_cluster() {
    local machine
    for machine in $(running_machines cp); do
        [[ $(status .clusterId "$machine") == "$1" ]] || die "$machine is not in the cluster $1"
    done
}

is_live_member() {
    status "any(.members[]; .name == \"$1\" and .live)"
}

is_no_member() {
    status "all(.members[]; .name != \"$1\")"
}

voters() {
    status '[.members[] | select(.role == "voter") | .name] | sort | .[]' "$@"
}

# agrees_on_voters MACHINE: it sees exactly the running control-plane machines as voters, and its agent is ready.
agrees_on_voters() {
    [[ $(voters "$1") == "$(running_machines cp)" ]] && agent_is_ready "$1"
}

# api_answers IP: succeeds if the API server at that address is ready.
api_answers() {
    ip netns exec "$CLIENT" curl --silent --fail --insecure --max-time 2 "https://$1:6443/readyz"
}

await_control_plane() {
    local machine
    for machine in $(running_machines cp); do
        wait_until 180 "the API server on $machine is ready" api_answers "$(address_of "$machine")"
        wait_until 120 "$machine sees the control-plane machines, and no others, as voters" agrees_on_voters "$machine"
    done
    wait_until 60 "the API server answers at the VIP" api_answers "$VIP"
}

await_workers() {
    local node
    for node in $(running_nodes); do
        wait_until 240 "the agent on $node is ready" agent_is_ready "$node"
        wait_until 60 "$node is a member" is_live_member "$node"
    done
}

await_installation() {
    await_workers
    wait_until 120 "kubectl shows the control plane's VIP" shows_control_plane_vip
    await_control_plane
}

shows_control_plane_vip() {
    [[ $(kube get virtualip control-plane -o jsonpath='{.spec.addresses[*]} {.status.holder.node}') == "$VIP/24 $(holders "$VIP")" ]]
}
