# shellcheck shell=bash
# Tests the traffic of a LoadBalancer Service in each mode of kube-proxy. Sourced by bin/test-cluster.

SHOP_IP=$SUBNET.70
# An address that the client machine already uses.
TAKEN_IP=$SUBNET.71

show_traffic() {
    local mode
    start_web_servers
    ip -n "$CLIENT" addr add "$TAKEN_IP/32" dev eth0
    kube apply -f - > /dev/null << YAML
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIPPool
metadata: {name: traffic}
spec: {addresses: [$SHOP_IP-$TAKEN_IP], autoAssign: false}
YAML
    offer taken "$TAKEN_IP"
    for mode in "${PROXY_MODES[@]}"; do
        if kernel_has "$mode"; then
            say "a Service, with kube-proxy in the mode $mode"
            switch_proxies "$mode"
            show_service "$mode"
        else
            say "$NO_IPVS: a Service with kube-proxy in the mode $mode is SKIPPED"
        fi
    done
    kube delete service taken --timeout=60s > /dev/null
}

# show_service MODE
show_service() {
    local holder
    offer shop "$SHOP_IP"
    wait_until 60 "Pods on several nodes answer the client, all by way of the node with the address" comes_in_by_the_holder
    wait_until 30 "all nodes and Pods reach the Service" is_reached_from_inside
    holder=$(holders "$SHOP_IP")
    hides_other_ports "$holder"
    wait_until 30 "the Pod on $holder leaves with the Service's address" leaves_with_the_address "$holder"
    leaves_others_alone
    kube patch service shop --patch '{"spec": {"externalTrafficPolicy": "Local"}}' > /dev/null
    wait_until 30 "the Pod on the node with the address answers, and sees the client" answers_where_it_is "$SHOP_IP"
    follows_its_pods
    outlives_its_node "$SHOP_IP" "a Service's node dies, with kube-proxy in the mode $1"
    kube delete service shop --timeout=60s > /dev/null
}

# With externalTrafficPolicy Cluster, a Pod sees an address of the forwarding node. On that node itself, it sees the Pod gateway.
comes_in_by_the_holder() {
    local answers
    answers=$(client_asks "$SHOP_IP") || return
    (($(cut -d ' ' -f 1 <<< "$answers" | sort -u | wc -l) > 1)) || return
    [[ $(awk -F '[ .]' '{ print "n" (($3 == 244 ? $4 : $5) - 20) }' <<< "$answers" | sort -u) == "$(holders "$SHOP_IP")" ]]
}

is_reached_from_inside() {
    local node
    for node in $(running_nodes); do
        node_asks "$node" "$SHOP_IP" || return
        pod_asks "$node" "$SHOP_IP" || return
    done
}

# hides_other_ports NODE: checks that the kubelet's port and the node port answer at the node's address, but not at the Service's.
hides_other_ports() {
    local port address
    address=$(address_of "$1")
    for port in 10250 "$(kube get service shop -o jsonpath='{.spec.ports[0].nodePort}')"; do
        wait_until 10 "$1 answers at its port $port" hears_from "$address:$port"
        wait_until 10 "nothing answers at the Service's port $port" hears_nothing_from "$SHOP_IP:$port"
    done
}

# leaves_with_the_address NODE
leaves_with_the_address() {
    [[ $(pod_asks "$1" "$CLIENT_IP") == "elsewhere $SHOP_IP" ]]
}

# The Service 'taken' must show no address. Otherwise every node would divert traffic for the other machine to its own Pods.
leaves_others_alone() {
    local node
    wait_until 30 "the Service 'taken' is told that another machine has its address" is_warned taken AddressConflict
    [[ -z $(kube get service taken -o jsonpath='{.status.loadBalancer.ingress}') ]] || die "a Service shows $TAKEN_IP, which another machine has"
    for node in $(running_nodes); do
        [[ $(node_asks "$node" "$TAKEN_IP") == elsewhere\ * ]] || die "$node does not reach the machine that has $TAKEN_IP"
    done
}

# is_warned SERVICE REASON
is_warned() {
    [[ -n $(kube get events --field-selector "involvedObject.name=$1,reason=$2" -o name) ]]
}

# answers_where_it_is IP: checks that only the holder's Pod answers, and sees the client's address (externalTrafficPolicy Local).
answers_where_it_is() {
    local answers
    answers=$(client_asks "$1") || return
    [[ $(sort -u <<< "$answers") == "$(holders "$1") $CLIENT_IP" ]]
}

# Checks that the address leaves a node whose Pod no longer serves.
follows_its_pods() {
    local former pod
    former=$(holders "$SHOP_IP")
    pod=$(web_on "$former")
    kube label "$pod" open- > /dev/null
    wait_until 30 "the address follows the Pods to another node than $former" answers_elsewhere "$former"
    kube label "$pod" open=yes > /dev/null
}

# answers_elsewhere NODE
answers_elsewhere() {
    [[ $(holders "$SHOP_IP") != "$1" ]] && answers_where_it_is "$SHOP_IP"
}

# outlives_its_node IP WHAT
outlives_its_node() {
    local holder outage what=$2
    settled
    holder=$(holders "$1")
    watch_web "$1"
    sleep 1
    kill_holder_node "$holder"
    wait_until 30 "the Service answers without $holder" client_asks "$1"
    sleep 1
    outage=$(watched_web)
    say "$what: $outage ms without an answer"
    promise "$what" "$outage" "$PROMISED_FAILOVER"
    ((outage <= LONGEST_OUTAGE)) || die "that is longer than $LONGEST_OUTAGE ms"
    mend_kill_holder_node "$holder"
}
