# shellcheck shell=bash
# The steps of the part 'control-plane' in which API servers and machines fail. Sourced by bin/test-cluster.

# Time limits in milliseconds for moving the VIP away from an API server that exits or hangs.
PROMISED_AFTER_EXIT=500
PROMISED_AFTER_HANG=2000

# Seconds. Longer than the health check's timeout, and too short for two checks to fail.
SLOW_ANSWER=0.7

# Seconds. A dead voter is replaced after 10, and a cluster is founded in less.
OBSERVATION=20

step_restarts() {
    local holder began server
    leaves_api_server TERM "$PROMISED_AFTER_EXIT" "the holder's API server is told to stop"
    leaves_api_server KILL "$PROMISED_AFTER_EXIT" "the holder's API server is killed"
    leaves_api_server STOP "$PROMISED_AFTER_HANG" "the holder's API server hangs"
    await_calm_holder
    began=$(now)
    kill -STOP "$server"
    sleep "$SLOW_ANSWER"
    kill -CONT "$server"
    sleep 3
    ! taken_over_since "$began" "$holder" || die "one slow answer has moved the VIP"
    say "the holder's API server pauses for $SLOW_ANSWER s: the VIP stays on $holder"
}

# Gives the health checks of all machines time to pass. Sets $holder, and $server to the process ID of its API server.
await_calm_holder() {
    await_control_plane
    sleep 5
    wait_until 60 "one machine holds the VIP" one_holder
    server=$(pgrep --ns "$(init_of "$holder")" --nslist net --exact kube-apiserver) || die "$holder runs no API server"
}

# leaves_api_server SIGNAL PROMISED WHAT: measures the time from the signal until another machine answers.
leaves_api_server() {
    local signalled delay successor
    await_calm_holder
    signalled=$(now)
    kill "-$1" "$server"
    sleep 2
    wait_until 30 "the VIP has left $holder" taken_over_since "$signalled" "$holder"
    # After SIGTERM, the API server would wait a minute for its watches to end.
    case $1 in
        TERM) kill -KILL "$server" 2> /dev/null || true ;;
        STOP) kill -CONT "$server" ;;
    esac
    read -r delay successor < <(taken_over_since "$signalled" "$holder")
    say "$3: the VIP moves after $delay ms, $holder -> $successor"
    promise "$3" "$delay" "$2"
    ((delay <= LONGEST_OUTAGE)) || die "that is longer than $LONGEST_OUTAGE ms"
    wait_until 10 "the API server answers at the VIP" api_answers "$VIP"
}

# The machine that founded the cluster loses its data, and boots while the others are off.
step_data_loss() {
    local cluster member booted
    cluster=$(cluster_id) member=$(status .node.id cp1)
    say "the power fails, and cp1 boots alone with an empty data directory"
    kill_node cp1 cp2 cp3
    find "$RUN/cp1/upper/var/lib/quorumvip" -mindepth 1 -delete
    booted=$(now)
    start_node cp1
    wait_until 120 "the agent on cp1 answers" status .node cp1
    sleep "$OBSERVATION"
    ! has_reply_since "$booted" || die "cp1 serves the VIP alone"
    status '.clusterId == null' cp1 > /dev/null || die "cp1 has founded a second cluster"
    boot_and_time "cp2 and cp3 boot" cp2 cp3
    await_control_plane
    is_still_cluster "$cluster"
    [[ $(status .node.id cp1) != "$member" ]] || die "cp1 votes under its former id, without its former data"
}

# If workers took over votes during the reboot, they would need the VIP to start, and the VIP would need them.
step_power_cut() {
    local machines deadline
    say "cp3 reboots, and is off for $OBSERVATION s"
    kill_node cp3
    deadline=$((SECONDS + OBSERVATION))
    while ((SECONDS < deadline)); do
        no_worker_votes
        sleep 1
    done
    start_node cp3
    await_control_plane
    mapfile -t machines < <(running_machines)
    kill_node "${machines[@]}"
    boot_and_time "the power fails, and all ${#machines[@]} machines boot" "${machines[@]}"
    await_control_plane
    await_workers
    no_worker_votes
}

no_worker_votes() {
    wait_until 30 "the agent reports its voters" voters
    [[ $(voters) != *n* ]] || die "a worker votes: $(voters | xargs)"
}

# The two machines that boot were the first to stop, so they have missed whatever the last one decided.
step_shutdown() {
    local machine
    for machine in cp1 cp2 cp3; do
        logged drain kube drain "$machine" --ignore-daemonsets --delete-emptydir-data --timeout=120s
    done
    say "the control-plane machines are drained, and shut down in turn"
    for machine in cp1 cp2 cp3; do
        shut_down "$machine"
    done
    boot_and_time "cp1 and cp2 boot" cp1 cp2
    start_node cp3
    await_control_plane
    kube uncordon cp1 cp2 cp3 > /dev/null
    await_workers
}

# shut_down MACHINE: as systemd does it. The kubelet stops, every container gets SIGTERM, and the power goes once the agent has exited.
shut_down() {
    on_node "$1" systemctl stop kubelet
    # shellcheck disable=SC2016
    logged "$1" on_node "$1" bash -c 'for task in $(ctr -n k8s.io tasks list --quiet); do ctr -n k8s.io tasks kill "$task" || true; done'
    wait_until 60 "the agent on $1 has exited" on_node "$1" bash -c '! pidof java'
    kill_node "$1"
}

# boot_and_time WHAT MACHINE…
boot_and_time() {
    local began=$SECONDS
    start_node "${@:2}"
    wait_until 240 "the API server answers at the VIP" api_answers "$VIP"
    say "$1: the API server answers at the VIP after $((SECONDS - began)) s"
}

step_recover() {
    local survivor lost began
    survivor=$(first_machine)
    mapfile -t lost < <(running_machines cp | sed 1d)
    say "${lost[*]} are lost for good, and $survivor is recovered"
    kill_node "${lost[@]}"
    wait_until 30 "nobody holds the VIP" has_no_holder
    began=$SECONDS
    as_printed "$survivor" 'quorumvip recover'
    # etcd has lost its quorum too.
    on_node "$survivor" sed -i 's/^\( *\)- etcd$/&\n\1- --force-new-cluster/' /etc/kubernetes/manifests/etcd.yaml
    await_control_plane
    say "the API server answers at the VIP after $((SECONDS - began)) s"
}

has_no_holder() {
    [[ -z $(holders "$VIP") ]]
}
