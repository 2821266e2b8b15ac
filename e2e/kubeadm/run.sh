# shellcheck shell=bash
# Implements 'bin/test-cluster run', and compares its measurements with their targets. Sourced by bin/test-cluster.
# shellcheck disable=SC2034

VIP=$SUBNET.5

# The parts, in order.
PARTS=(migration faults upgrades rollout traffic routed returning rebuilt uninstall drain everyday manifest release control-plane)

# The targets, in milliseconds. A run fails only above LONGEST_OUTAGE, because the nodes, the client and the control plane share one
# host, which may pause. The summary shows which targets were met.
PROMISED_INSTALLATION=60000
PROMISED_READY=10000
PROMISED_HANDOVER=50
PROMISED_FAILOVER=600

SUMMARY=()

# promise WHAT MILLISECONDS PROMISED: records for the summary whether the target was met.
promise() {
    local verdict=ok
    (($2 <= $3)) || verdict=OVER
    SUMMARY+=("$(printf '%-4s  %5d ms of %5d  %s' "$verdict" "$2" "$3" "$1")")
}

# timed WHAT PROMISED COMMAND…: runs the command, and records its duration.
timed() {
    local began
    began=$(date +%s%3N)
    "${@:3}"
    promise "$1" "$(($(date +%s%3N) - began))" "$2"
}

summary() {
    local line over=0
    say "what was promised, and what was measured:"
    for line in "${SUMMARY[@]}"; do
        printf '   %s\n' "$line" >&2
        [[ $line != OVER* ]] || over=$((over + 1))
    done
    if ((over == 0)); then
        say "all scenarios went as they should, and all ${#SUMMARY[@]} promises were kept"
    else
        say "all scenarios went as they should, but $over of ${#SUMMARY[@]} took longer than promised: try again on a quiet machine"
    fi
}

run_parts() {
    local image='' parts=()
    while (($# > 0)); do
        case $1 in
            --image) image=${2:?--image needs a FILE} && shift 2 ;;
            -*) die "unknown option $1" ;;
            *)
                [[ " ${PARTS[*]} " == *" $1 "* ]] || die "unknown part '$1': there are ${PARTS[*]}"
                parts+=("$1") && shift
                ;;
        esac
    done
    ((${#parts[@]} > 0)) || parts=("${PARTS[@]}")
    need_no_cluster
    need_image
    if is_wanted migration faults upgrades release; then
        need_probe
    fi
    trap cluster_down_at_exit EXIT
    if is_wanted migration faults upgrades rollout traffic routed returning rebuilt uninstall; then
        cluster_up
        if is_wanted migration; then
            serve_elsewhere
        fi
        give_image "$image"
        say "installing the chart"
        timed "a first installation, until its rollout has ended" "$PROMISED_INSTALLATION" install_first "$ROOT"
        timed "from kubectl apply to an answer" "$PROMISED_READY" first_virtual_ip
        kube get virtualips >&2
        if is_wanted migration; then
            migrate_services
        fi
        if is_wanted faults; then
            bring_about_faults
        fi
        if is_wanted upgrades; then
            upgrade_everything
        fi
        if is_wanted rollout; then
            compare_rollouts
        fi
        if is_wanted traffic; then
            show_traffic
        fi
        if is_wanted routed; then
            show_routed_service
        fi
        if is_wanted returning; then
            delete_and_return_nodes
        fi
        if is_wanted rebuilt; then
            reinstall_and_rebuild
        fi
        if is_wanted uninstall; then
            uninstall_everything
        fi
        cluster_down
    fi
    if is_wanted drain; then
        drain_and_power_off "$image"
        cluster_down
    fi
    if is_wanted everyday; then
        follow_the_guides "$image"
        cluster_down
    fi
    if is_wanted manifest; then
        install_and_fail_over "$image"
        cluster_down
    fi
    if is_wanted release; then
        upgrade_release "$image"
        cluster_down
    fi
    if is_wanted control-plane; then
        run_steps "${CONTROL_PLANE_STEPS[@]}"
    fi
    summary
}

# is_wanted PART…: whether one of them is in $parts.
is_wanted() {
    local part
    for part in "$@"; do
        [[ " ${parts[*]} " != *" $part "* ]] || return 0
    done
    return 1
}

# Builds the image and sets $image, unless it is already set.
need_image() {
    if [[ -z $image ]]; then
        "$ROOT/bin/image" >&2
        image=$ROOT/image/target/quorum-vip-$(dpkg --print-architecture).tar
    fi
    [[ -f $image ]] || die "--image: there is no file $image"
}

# give_image FILE
give_image() {
    say "loading the image"
    load_image "$1"
    # Gigabytes may still be waiting for writeback, and would delay the agents' writes.
    sync
}

# install_first CHECKOUT [SED-COMMAND]: installs the checkout's chart for the first time.
install_first() {
    by_the_guide "$1" charts/quorum-vip/README.md 'helm install quorum-vip charts/quorum-vip' "${2:-}"
    all_agents_ready
}

all_agents_ready() {
    local nodes node
    nodes=$(node_names)
    for node in $nodes; do
        wait_until 120 "the agent on $node is ready" agent_is_ready "$node"
    done
}

# Asks the agent itself, because a Pod's status may be stale.
agent_is_ready() {
    ip netns exec "$CLIENT" curl --silent --fail --insecure --max-time 1 "https://$(address_of "$1"):9900/readyz"
}

first_virtual_ip() {
    by_the_guide "$ROOT" charts/quorum-vip/README.md 'kind: VirtualIP'
    wait_until 5 "$VIP answers" answers "$VIP"
}
