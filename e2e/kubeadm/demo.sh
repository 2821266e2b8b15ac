# shellcheck shell=bash
# Runs the Kubernetes example of README.md and a failover, for bin/demo --kubernetes and the part 'manifest'. Sourced by
# bin/test-cluster.

demo() {
    local image='' program=$ROOT/bin/test-cluster
    while (($# > 0)); do
        case $1 in
            --image) image=${2:?--image needs a FILE} && shift 2 ;;
            *) die "unknown option $1; see --help" ;;
        esac
    done
    need_no_cluster
    need_image
    trap cluster_down_at_exit EXIT
    install_and_fail_over "$image"
    trap - EXIT
    program=${program#"$PWD"/}
    cat << TEXT

The cluster stays up, in network namespaces of its own. To go on, as root:

    alias kubectl='$ROOT/bin/test-cluster kubectl'
    kubectl get virtualips -o wide
    kubectl describe virtualip web
    kubectl annotate virtualip web quorumvip.io/move-to=n1
    kubectl -n $RELEASE_NAMESPACE exec daemonset/quorum-vip-agent -- quorumvip status

    $program client ping $VIP
    $program partition n1          # cuts a node off; 'heal n1' connects it again
    $program down                  # removes the cluster

Free addresses for more VirtualIPs and pools: $SUBNET.51/24 to $SUBNET.99/24.
TEXT
}

# install_and_fail_over IMAGE: creates a new cluster first.
install_and_fail_over() {
    cluster_up
    give_image "$1"
    timed "an installation by install.yaml, until the VirtualIP is ready" "$PROMISED_INSTALLATION" install_by_manifest
    wait_until 60 "the VirtualIP is ready and survives a failure" is_fault_tolerant
    show_virtual_ips
    show_failover
}

install_by_manifest() {
    say "running the commands of README.md:"
    guide_commands "$ROOT/README.md" deploy/install.yaml >&2
    by_the_guide "$ROOT" README.md deploy/install.yaml
}

is_fault_tolerant() {
    kube wait --for=condition=Ready virtualip/web --timeout=0 && kube wait --for=condition=FaultTolerant virtualip/web --timeout=0
}

show_virtual_ips() {
    say "kubectl get virtualips"
    kube get virtualips
}

show_failover() {
    local holder outage
    settled
    wait_until 60 "one node holds the VIP" one_holder
    say "a client pings $VIP every 10 ms, and $holder is cut off from the network"
    start ping ip netns exec "$CLIENT" ping -D -n -i 0.01 "$VIP"
    wait_until 10 "$VIP answers" grep -q 'bytes from' "$RUN/log/ping.log"
    cut_off_holder "$holder"
    wait_until 60 "another node than $holder holds the VIP" held_elsewhere "$holder"
    wait_until 10 "$VIP answers again" answers "$VIP"
    sleep 1
    stop ping
    outage=$(awk -F '[][]' '/bytes from/ { if (last && $2 - last > most) most = $2 - last; last = $2 } END { printf "%d", most * 1000 }' \
        "$RUN/log/ping.log")
    say "$(holders "$VIP" | grep -vx "$holder") has taken over; the client had no answer for $outage ms"
    promise "after install.yaml, the holder's node is cut off" "$outage" "$PROMISED_FAILOVER"
    ((outage <= LONGEST_OUTAGE)) || die "that is longer than $LONGEST_OUTAGE ms"
    say "$holder is connected again"
    mend_cut_off_holder "$holder"
    wait_until 90 "the VirtualIP shows the failover" shows_holder
    wait_until 60 "the VirtualIP is ready and survives a failure again" is_fault_tolerant
    show_virtual_ips
}

shows_holder() {
    [[ $(kube get virtualip web -o jsonpath='{.status.holder.node}') == "$(holders "$VIP")" ]]
}
