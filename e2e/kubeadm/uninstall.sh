# shellcheck shell=bash
# The part 'uninstall': the chart is uninstalled, and another load balancer takes its addresses. Sourced by bin/test-cluster.

LAST_SERVICE_IP=$SUBNET.110

uninstall_everything() {
    local node ip tables
    settled
    kube apply -f - > /dev/null << YAML
apiVersion: v1
kind: List
items:
  - {apiVersion: quorumvip.io/v1alpha1, kind: VirtualIPPool, metadata: {name: last}, spec: {addresses: [$LAST_SERVICE_IP/32]}}
  - {apiVersion: v1, kind: Service, metadata: {name: last, annotations: {quorumvip.io/addresses: $LAST_SERVICE_IP}},
     spec: {type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, ports: [{port: 80}]}}
YAML
    wait_until 60 "a node holds $LAST_SERVICE_IP" is_bound "$LAST_SERVICE_IP"

    say "uninstalling while addresses are in use"
    wait_until 120 "the admission policy is in force" is_refused kube delete namespace "$RELEASE_NAMESPACE" --dry-run=server
    is_refused kube delete namespace "$RELEASE_NAMESPACE" --wait=false || die "deleting the namespace was not refused"
    is_refused helm uninstall quorum-vip --namespace "$RELEASE_NAMESPACE" || die "helm uninstall was not refused"
    [[ $(helm status quorum-vip --namespace "$RELEASE_NAMESPACE") == *"STATUS: deployed"* ]] || die "the release is no longer deployed"
    all_agents_ready
    wait_until 10 "$VIP answers" answers "$VIP"
    is_bound "$LAST_SERVICE_IP" || die "no node holds $LAST_SERVICE_IP"

    say "uninstalling as the refusal advises"
    logged uninstall kube delete services --all-namespaces --field-selector spec.type=LoadBalancer --timeout=180s
    logged uninstall kube delete virtualips --all --timeout=180s
    await_no_uninstall_guard
    logged helm helm uninstall quorum-vip --namespace "$RELEASE_NAMESPACE"
    wait_until 120 "the release's Pods are gone" has_no_pods
    logged uninstall kube delete namespace "$RELEASE_NAMESPACE" --timeout=180s

    for node in $(running_nodes); do
        tables=$(on_node "$node" nft list tables)
        [[ $tables != *quorumvip_* ]] || die "nftables tables are left on $node: $tables"
        for ip in "$VIP" "$LAST_SERVICE_IP"; do
            ! is_bound "$ip" || die "$ip is still on $(holders "$ip")"
            # As kube-vip does.
            ip -n "$PREFIX-$node" address add "$ip/32" dev eth0
            ip -n "$CLIENT" neighbour flush all
            wait_until 10 "$node answers for $ip without quorum-vip" answers "$ip"
            ip -n "$PREFIX-$node" address delete "$ip/32" dev eth0
        done
    done
    say "  no table is left, and every node can serve the former addresses"
}

is_bound() {
    [[ -n $(holders "$1") ]]
}

# is_refused COMMAND…: succeeds if the command fails because of the chart's admission policy.
is_refused() {
    local output
    ! output=$("$@" 2>&1) && [[ $output == *"still exists"* ]]
}

# The API server reads policies and their parameters from caches.
await_no_uninstall_guard() {
    wait_until 60 "the uninstallation is allowed" kube delete namespace "$RELEASE_NAMESPACE" --dry-run=server
}
