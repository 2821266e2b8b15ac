# shellcheck shell=bash
# The part 'everyday': the procedures of the Kubernetes guides that no other part runs, as printed. Sourced by bin/test-cluster.

KUBERNETES_GUIDE=docs/kubernetes/KUBERNETES.md
SERVICES_GUIDE=docs/kubernetes/LOAD-BALANCER.md

# follow_the_guides IMAGE: in a new cluster.
follow_the_guides() {
    cluster_up
    install_from_registry "$1"
    first_virtual_ip
    wait_until 120 "the VirtualIP survives a failure" is_fault_tolerant
    move_and_inspect
    maintain_node
    serve_and_renumber
    renew_certificates
    delete_roster
    recover_cluster
    use_fewer_nodes
}

# on_nodes TEXT [SED-COMMAND]: runs a block of the guide for nodes, whose node-1 is n1 here.
on_nodes() {
    by_the_guide "$ROOT" "$KUBERNETES_GUIDE" "$1" "s/node-\([1-9]\)/n\1/g; ${2:-}"
}

is_held_by() {
    [[ $(holders "$VIP") == "$1" ]] && answers "$VIP"
}

move_and_inspect() {
    say "moving and inspecting a VirtualIP"
    guide_commands "$ROOT/$KUBERNETES_GUIDE" 'kind: VirtualIP' | logged guides kube apply -f -
    on_nodes move-to=
    wait_until 30 "n2 holds $VIP" is_held_by n2
    on_nodes 'kubectl describe vip'
}

maintain_node() {
    say "maintenance of the holder's node"
    wait_until 30 "the move is acknowledged" has_no_move_request
    kube annotate virtualip web quorumvip.io/move-to=n1 > /dev/null
    wait_until 30 "n1 holds $VIP" is_held_by n1
    on_nodes 'kubectl cordon' '/# repeat until/a wait_until 60 "the VIP has left n1" is_held_without n1'
    kube uncordon n1 > /dev/null
    kube annotate node n1 quorumvip.io/drain- > /dev/null
    rolled_out deployment/quorum-vip-operator
    wait_until 120 "the VirtualIP survives a failure again" is_fault_tolerant
}

has_no_move_request() {
    [[ $(kube get virtualip web -o jsonpath='{.metadata.annotations}') != *'"quorumvip.io/move-to"'* ]]
}

is_held_without() {
    local holder
    one_holder && [[ $holder != "$1" ]]
}

# The pool's first address is the client's, so the Service must get another.
serve_and_renumber() {
    local paths="s,^quorumvip,bin/quorumvip,; s,[a-z]*\.yaml,$RUN/&,g"
    say "a Service from a new pool"
    start_web_servers
    by_the_guide "$ROOT" "$SERVICES_GUIDE" 'kind: VirtualIPPool'
    wait_until 90 "the Service shows a free address" shows web "$SUBNET.101"
    kube patch service web --type=json -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 8080}]' > /dev/null
    wait_until 30 "the Service answers" client_asks "$SUBNET.101"
    by_the_guide "$ROOT" "$SERVICES_GUIDE" egress=true
    wait_until 30 "the Pod on the holder leaves with the Service's address" is_seen_as "$SUBNET.101"

    kube patch virtualippool lan --type merge --patch "{\"spec\": {\"addresses\": [\"$SUBNET.130/32\"]}}" > /dev/null
    wait_until 60 "the Service is told that it keeps its address" is_warned web AddressKept
    by_the_guide "$ROOT" "$SERVICES_GUIDE" 'kubectl delete vip -l'
    wait_until 60 "the Service is renumbered" shows web "$SUBNET.130"
    wait_until 30 "the Service answers at its new address" client_asks "$SUBNET.130"

    kube -n kube-system create configmap kubevip --from-literal "range-global=$SUBNET.140-$SUBNET.149" > /dev/null
    by_the_guide "$ROOT" "$SERVICES_GUIDE" 'quorumvip import kube-vip' "$paths"
    logged guides kube apply -f "$RUN/pools.yaml"
    [[ $(kube get virtualippools -o yaml) == *"$SUBNET.140-$SUBNET.149"* ]] || die "kube-vip's range is in no pool"

    kube -n "$RELEASE_NAMESPACE" scale deployment quorum-vip-operator --replicas 0 > /dev/null
    wait_until 90 "no operator runs" has_no_operator
    kube delete service web --wait=false > /dev/null
    by_the_guide "$ROOT" "$SERVICES_GUIDE" /metadata/finalizers
    logged guides kube wait --for=delete service/web --timeout=30s
    kube -n "$RELEASE_NAMESPACE" scale deployment quorum-vip-operator --replicas 2 > /dev/null
    rolled_out deployment/quorum-vip-operator
    # A VirtualIP that is not ten minutes old would wait for its Service, as after a restore.
    by_the_guide "$ROOT" "$SERVICES_GUIDE" 'kubectl delete vip -l'
    wait_until 120 "the deleted Service's address is free" is_unbound "$SUBNET.130"
}

is_seen_as() {
    [[ $(pod_asks "$(holders "$1")" "$CLIENT_IP") == "elsewhere $1" ]]
}

has_no_operator() {
    local pods
    pods=$(kube -n "$RELEASE_NAMESPACE" get pods -l app.kubernetes.io/component=operator -o name) && [[ -z $pods ]]
}

is_unbound() {
    ! is_bound "$1"
}

renew_certificates() {
    local former
    say "renewing the certificates"
    former=$(chart_key)
    by_the_guide "$ROOT" charts/quorum-vip/README.md 'the same keys would return'
    wait_until 120 "the agents' Secret has a new key" has_other_key "$former"
    wait_until 240 "the operator moves the VIP with the new certificates" moves_to_other_than "$(holders "$VIP")"
}

has_other_key() {
    local key
    key=$(chart_key) && [[ -n $key && $key != "$1" ]]
}

# moves_to_other_than NODE: asks again if the last request was refused.
moves_to_other_than() {
    ! is_held_without "$1" || return 0
    kube annotate virtualip web "quorumvip.io/move-to=$(running_nodes | grep -vx "$1" | sed -n 1p)"
    return 1
}

delete_roster() {
    local cluster
    cluster=$(recorded_cluster)
    on_nodes 'delete configmap quorum-vip-cluster'
    wait_until 30 "the ConfigMap is back" is_recorded "$cluster"
}

# The survivor runs an operator.
recover_cluster() {
    local survivor lost node cluster
    rolled_out deployment/quorum-vip-operator
    survivor=$(kube -n "$RELEASE_NAMESPACE" get pods -l app.kubernetes.io/component=operator -o jsonpath='{.items[0].spec.nodeName}')
    mapfile -t lost < <(running_nodes | grep -vx "$survivor")
    cluster=$(recorded_cluster)
    say "${lost[*]} are lost, and the cluster is recovered"
    kill_node "${lost[@]}"
    wait_until 180 "the VirtualIP reports the lost quorum" has_lost_quorum
    on_nodes quorumvip.io/recover=
    wait_until 180 "$survivor holds $VIP" is_held_by "$survivor"
    start_node "${lost[@]}"
    for node in "${lost[@]}"; do
        wait_until 240 "$node has joined the new cluster" in_roster "$node"
    done
    ! is_recorded "$cluster" || die "the ConfigMap still names the lost cluster"
    wait_until 180 "the VirtualIP survives a failure again" is_fault_tolerant
}

has_lost_quorum() {
    [[ $(ready_condition web reason) == QuorumLost ]]
}

use_fewer_nodes() {
    local upgrade="helm upgrade quorum-vip charts/quorum-vip --namespace $RELEASE_NAMESPACE --reset-then-reuse-values"
    say "running agents only on n1"
    kube label node n1 vips=yes > /dev/null
    on_nodes drain=always "/listed as drained/a wait_until 120 'n2 and n3 are drained' are_drained n2 n3
        /agents are gone/a wait_until 120 'n2 runs no agent' has_no_agent_pod n2; wait_until 120 'n3 runs no agent' has_no_agent_pod n3
        s,^helm upgrade …,$upgrade --set-string agent.nodeSelector.vips=yes,"
    wait_until 10 "n1 holds $VIP" is_held_by n1
    eval "$upgrade" >> "$RUN/log/guides.log"
    rolled_out daemonset/quorum-vip-agent
    wait_until 60 "n1 holds $VIP after its update" is_held_by n1
}

are_drained() {
    local node
    for node in "$@"; do
        [[ ,$(roster drained), == *",$node,"* ]] || return
    done
}

# install_from_registry IMAGE: the hub runs a registry without TLS, which the nodes know as registry.example.
install_from_registry() {
    local registry=$SUBNET.1:5000 programs node
    need_program skopeo skopeo
    programs=$(unpack_packages registry docker-registry)
    say "installing the chart with the image in a registry"
    printf '{version: 0.1, storage: {filesystem: {rootdirectory: "%s"}}, http: {addr: "%s"}}\n' "$RUN/registry" "$registry" > "$RUN/registry.yml"
    start registry ip netns exec "$HUB" "$programs/usr/bin/docker-registry" serve "$RUN/registry.yml"
    wait_until 30 "the registry answers" hears_from "$registry"
    for node in $(running_nodes); do
        printf '[host."http://%s"]\n' "$registry" | on_node "$node" install -D /dev/stdin /etc/containerd/certs.d/registry.example/hosts.toml
    done
    by_the_guide "$ROOT" charts/quorum-vip/README.md 'skopeo copy' \
        "s,^skopeo copy [^ ]*,in_hub skopeo copy --dest-tls-verify=false docker-archive:$1,; s,//registry.example,//$registry,
         s,…,quorum-vip charts/quorum-vip --namespace $RELEASE_NAMESPACE --create-namespace,"
    all_agents_ready
}
