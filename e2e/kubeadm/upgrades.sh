# shellcheck shell=bash
# Measures outages while all agents, or all operators, are replaced in the test cluster. Sourced by bin/test-cluster.

# As many VIPs as nodes, sorted by name. The last one belongs to a Service.
UPGRADE_VIPS=("$VIP" "$SUBNET.51" "$SUBNET.52")

# If a VIP always moved to the next agent to be replaced, a rolling upgrade of N agents would move it N times.
MOST_MOVES=2

more_virtual_ips() {
    kube apply -f - > /dev/null << YAML
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIP
metadata: {name: web-1}
spec: {addresses: [$SUBNET.51/24]}
---
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIPPool
metadata: {name: upgrades}
spec: {addresses: [$SUBNET.52-$SUBNET.52]}
---
apiVersion: v1
kind: Service
metadata: {name: web-2, annotations: {quorumvip.io/pool: upgrades}}
spec: {type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, ports: [{port: 80}]}
YAML
    wait_until 20 "the Service web-2 shows its address" shows web-2 "$SUBNET.52"
    kube wait --for=condition=Ready virtualip --all --timeout=10s > /dev/null || die "the VirtualIPs are not ready after 10 s"
}

# shows SERVICE IP
shows() {
    [[ $(kube get service "$1" -o jsonpath='{.status.loadBalancer.ingress[*].ip}') == "$2" ]]
}

# upgrade WHAT MOVES COMMAND…: runs a command that replaces all Pods, and reports each VIP's moves and outage.
upgrade() {
    local what=$1 most=$2 ip watcher spread began=$SECONDS
    settled
    spread=$(times_spread)
    watch_clients "${UPGRADE_VIPS[@]}"
    sleep 1
    ip -n "$CLIENT" neigh show > "$RUN/log/neighbours.log"
    ip -n "$CLIENT" monitor neigh >> "$RUN/log/neighbours.log" &
    watcher=$!
    "${@:3}"
    all_agents_ready
    sleep 1
    watched_clients
    kill "$watcher" 2> /dev/null || true
    wait "$watcher" 2> /dev/null || true
    say "$what, in $((SECONDS - began)) s:"
    for ip in "${UPGRADE_VIPS[@]::2}"; do
        said "$what" "$ip" "$most"
    done
    # If no address has to move, there is nothing to spread.
    ((most == 0)) || most=$((most + $(times_spread) - spread))
    said "$what" "${UPGRADE_VIPS[2]}" "$most"
}

# How often the operator has moved the Service's address to a node with fewer addresses, as it does after a rollout.
times_spread() {
    kube get events --field-selector involvedObject.name=web-2,reason=Rebalanced -o name | wc -l
}

is_spread() {
    local node
    node=$(holders "${UPGRADE_VIPS[2]}")
    [[ -n $node && $node != "$(holders "${UPGRADE_VIPS[0]}")" && $node != "$(holders "${UPGRADE_VIPS[1]}")" ]]
}

# said WHAT IP MOST: reports the VIP's moves and outage. Fails after more than MOST moves, or a very long outage.
said() {
    local moves silence
    moves=$(changes_of_neighbour "$2" "$RUN/log/neighbours.log")
    silence=$(longest_silence "$2")
    say "  $2: $moves moves, the longest time without an answer was $silence ms"
    promise "$1: $2 without an answer" "$silence" "$PROMISED_HANDOVER"
    ((moves <= $3)) || die "that is more than $3 moves"
    ((silence <= LONGEST_OUTAGE)) || die "that is longer than $LONGEST_OUTAGE ms"
}

# changes_of_neighbour IP FILE: counts the changes of MAC address in the output of 'ip monitor neigh'.
changes_of_neighbour() {
    awk -v ip="$1" '$1 == ip {
        for (i = 2; i < NF; i++) if ($i == "lladdr") {
            if (last != "" && $(i + 1) != last) changes++
            last = $(i + 1)
        }
    } END { print changes + 0 }' "$2"
}

upgrade_everything() {
    more_virtual_ips
    wait_until 90 "the new Service's address has a node to itself" is_spread
    upgrade "all agents were replaced" "$MOST_MOVES" change_values daemonset/quorum-vip-agent agent.podAnnotations.revision=second
    wait_until 90 "the Service's address has a node to itself again" is_spread
    upgrade "the operators were replaced" 0 change_values deployment/quorum-vip-operator agent.podAnnotations.revision=second \
        operator.podAnnotations.revision=second
}

# change_values KIND/NAME NAME=VALUE…: changes a Pod template with Helm, and waits for the rollout.
change_values() {
    install_chart "${@:2}"
    rolled_out "$1"
}

rolled_out() {
    kube -n "$RELEASE_NAMESPACE" rollout status "$1" --timeout=300s > "$RUN/log/rollout.log" ||
        die "the upgrade did not end: see $RUN/log/rollout.log"
}

# upgrade_release IMAGE: installs the previous release in a new cluster, and upgrades it to this checkout, following the guides.
# shellcheck disable=SC2154 # build_release_image sets them
upgrade_release() {
    local before
    if ! is_in_repository "$PREVIOUS_RELEASE"; then
        say "$PREVIOUS_RELEASE is not in this repository (a shallow clone?): the upgrade from it is SKIPPED"
        return
    fi
    build_release_image "$PREVIOUS_RELEASE"
    cluster_up
    give_image "$former_image"
    say "installing $PREVIOUS_RELEASE"
    install_first "$former" "s/^helm install.*/& --set image.tag=$PREVIOUS_RELEASE/"
    first_virtual_ip
    more_virtual_ips
    services_from_a_pool
    before=$(service_addresses)
    give_image "$1"
    upgrade "$PREVIOUS_RELEASE was upgraded" "$MOST_MOVES" upgrade_by_the_guide
    kube wait --for=condition=Ready virtualip --all --timeout=10s > /dev/null || die "the VirtualIPs are not ready after the upgrade"
    services_have_kept "$before"
}

# The first Service is deleted, so that a reallocation would change the other Services' addresses. Two share an address.
services_from_a_pool() {
    kube apply -f - > /dev/null << YAML
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIPPool
metadata: {name: kept}
spec: {addresses: [$SUBNET.80-$SUBNET.89]}
YAML
    service_from_the_pool gone TCP
    service_from_the_pool wiki TCP
    service_from_the_pool dns UDP dns
    service_from_the_pool dns-tcp TCP dns
    kube delete service gone --timeout=60s > /dev/null
}

# service_from_the_pool NAME PROTOCOL [SHARING-KEY]
service_from_the_pool() {
    kube apply -f - > /dev/null << YAML
apiVersion: v1
kind: Service
metadata: {name: $1, annotations: {quorumvip.io/pool: kept${3:+, quorumvip.io/allow-shared-ip: $3}}}
spec: {type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, ports: [{port: 53, protocol: $2}]}
YAML
    kube wait --for=jsonpath='{.status.loadBalancer.ingress[0].ip}' "service/$1" --timeout=30s > /dev/null || die "the Service $1 gets no address"
}

# Prints 'NAME IP' for each LoadBalancer Service.
service_addresses() {
    kube get services -o jsonpath='{range .items[?(@.spec.type=="LoadBalancer")]}{.metadata.name} {.status.loadBalancer.ingress[*].ip}{"\n"}{end}'
}

# services_have_kept ADDRESSES: compares with the earlier output of service_addresses. A new Service shows that the new operator is
# running.
services_have_kept() {
    local now name ip
    service_from_the_pool later TCP
    now=$(service_addresses | grep -v '^later ')
    [[ $now == "$1" ]] || die "the Services had the addresses ${1//$'\n'/, }, and now have ${now//$'\n'/, }"
    while read -r name ip; do
        wait_until 10 "$name answers at $ip" answers "$ip"
    done <<< "$now"
    say "the Services have kept their addresses: ${now//$'\n'/, }"
}

upgrade_by_the_guide() {
    by_the_guide "$ROOT" docs/machines/UPGRADE.md 'helm upgrade quorum-vip' 's/^helm upgrade.*/& --set image.tag=/'
    rolled_out deployment/quorum-vip-operator
}
