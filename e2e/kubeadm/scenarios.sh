# shellcheck shell=bash
# Injects faults into the test cluster, and measures the outages. Sourced by bin/test-cluster.

bring_about_faults() {
    scenario "the holder's agent is told to stop" delete_holder_pod "$PROMISED_HANDOVER"
    scenario "the holder's agent is killed" kill_holder_agent "$PROMISED_FAILOVER"
    scenario "the holder's node dies" kill_holder_node "$PROMISED_FAILOVER"
    scenario "the holder's node is cut off" cut_off_holder "$PROMISED_FAILOVER"
    scenario "operator, API server and etcd are dead, and the holder's agent is killed" kill_without_control_plane "$PROMISED_FAILOVER"
}

# Waits until all agents have caught up and warmed up, as in production. Otherwise a fault could break the quorum. In an upgrade,
# the chart waits equally long after each agent (minReadySeconds).
settled() {
    all_agents_ready
    sleep 10
}

# answers IP: succeeds if the address answers the client's ping.
answers() {
    ip netns exec "$CLIENT" ping -c 1 -W 0.2 -n "$1"
}

# holders IP: prints the nodes that have the address on their interface.
holders() {
    local namespace
    for namespace in /run/netns/"$PREFIX"-{cp,n}[1-9]; do
        if [[ -e $namespace && $(ip -n "${namespace##*/}" -o addr show dev eth0) == *" $1/"* ]]; then
            printf '%s\n' "${namespace##*/"$PREFIX"-}"
        fi
    done
}

# In milliseconds. With the balanced profile, a crash costs about 600 ms on an idle machine, but here all nodes share one host.
LONGEST_OUTAGE=5000

# scenario WHAT FAULT PROMISED: injects a fault on the holder, measures the outage, and repairs the fault.
scenario() {
    local what=$1 fault=$2 promised=$3 holder new outage
    settled
    wait_until 60 "one node holds the VIP" one_holder
    watch_clients "$VIP"
    sleep 1
    "$fault" "$holder"
    wait_until 60 "another node than $holder holds the VIP" held_elsewhere "$holder"
    wait_until 10 "$VIP answers" answers "$VIP"
    sleep 1
    watched_clients
    new=$(holders "$VIP" | grep -vx "$holder" || true)
    outage=$(longest_silence "$VIP")
    say "$what: $outage ms without an answer, $holder -> ${new:-nobody}"
    promise "$what" "$outage" "$promised"
    ((outage <= LONGEST_OUTAGE)) || die "that is longer than $LONGEST_OUTAGE ms"
    "mend_$fault" "$holder"
}

# Succeeds if exactly one node holds the VIP. Sets $holder.
one_holder() {
    holder=$(holders "$VIP")
    [[ $holder =~ ^(cp|n)[1-9]$ ]]
}

# A node whose agent was killed keeps the address for a moment, but no longer answers for it.
held_elsewhere() {
    holders "$VIP" | grep -qvx "$1"
}

# Builds the probe that pings the VIPs.
need_probe() {
    need_network_tools
    need_jdk
    need_maven
    quick_maven --projects e2e --also-make package
}

# watch_clients IP…: starts recording when these addresses answer the client.
watch_clients() {
    # Truncates the log first, so that the wait below cannot match the previous watcher's line.
    : > "$RUN/log/clients.log"
    run_e2e dev.quorumvip.e2e.probe.EchoWatch "$CLIENT" "$@" > "$RUN/log/clients.log" 2>&1 &
    CLIENTS_WATCHER=$!
    wait_until 20 "somebody asks for the virtual IPs" grep -q '^asking ' "$RUN/log/clients.log"
    sed -n 's/^asking //p' "$RUN/log/clients.log" > "$RUN/clients.pid"
}

# Stops the recording. The log then has a line of results for each virtual IP.
watched_clients() {
    kill -TERM "$(< "$RUN/clients.pid")"
    rm "$RUN/clients.pid"
    wait "$CLIENTS_WATCHER" || true
}

# longest_silence IP: prints the longest outage, in milliseconds.
longest_silence() {
    awk -v ip="$1" '$1 == ip { print $2 }' "$RUN/log/clients.log"
}

# lost_replies IP: prints the number of lost replies. The client sends about 200 requests per second.
lost_replies() {
    awk -v ip="$1" '$1 == ip { print $3 }' "$RUN/log/clients.log"
}

pod_on() {
    kube -n "$RELEASE_NAMESPACE" get pods -l app.kubernetes.io/component=agent --field-selector "spec.nodeName=$1" -o name
}

delete_holder_pod() {
    kube -n "$RELEASE_NAMESPACE" delete "$(pod_on "$1")" --wait=false > /dev/null
}
mend_delete_holder_pod() { :; }

# kill_java NODE agent|operator: kills that process on the node, if it is running.
# shellcheck disable=SC2016
kill_java() {
    on_node "$1" bash -c 'for p in /proc/[0-9]*; do
        if [[ $(tr "\0" " " 2> /dev/null < "$p/cmdline") == "/opt/quorumvip/jre/bin/java "*"@/opt/quorumvip/etc/$0.jvm"* ]]; then kill -KILL "${p##*/}"; fi; done' "$2"
}

kill_holder_agent() {
    kill_java "$1" agent
}
mend_kill_holder_agent() { :; }

kill_holder_node() {
    kill_node "$1"
}
mend_kill_holder_node() {
    start_node "$1"
}

cut_off_holder() {
    partition "$1" down
}
mend_cut_off_holder() {
    partition "$1" up
}

kill_without_control_plane() {
    local node
    kill_node cp1
    # The kubelets restart the operators, which can do nothing without an API server.
    for node in $(running_nodes); do
        kill_java "$node" operator
    done
    kill_java "$1" agent
}
mend_kill_without_control_plane() {
    start_node cp1
    wait_until 120 "the API server is ready" kube get --raw /readyz
}
