# shellcheck shell=bash
# Faults in the test cluster, and what clients notice of them. Sourced by bin/test-cluster.

bring_about_faults() {
    scenario "the holder's agent is told to stop" delete_holder_pod "$PROMISED_HANDOVER"
    scenario "the holder's agent is killed" kill_holder_agent "$PROMISED_FAILOVER"
    scenario "the holder's node dies" kill_holder_node "$PROMISED_FAILOVER"
    scenario "the holder's node is cut off" cut_off_holder "$PROMISED_FAILOVER"
    scenario "operator, API server and etcd are dead, and the holder's agent is killed" kill_without_control_plane "$PROMISED_FAILOVER"
}

# All have caught up, or a fault would take the quorum with it, and their start is over: in earnest they have run for days. The
# chart has an upgrade wait as long after each agent (minReadySeconds).
settled() {
    all_agents_ready
    sleep 10
}

# answers IP: to a client.
answers() {
    ip netns exec "$CLIENT" ping -c 1 -W 0.2 -n "$1"
}

# holders IP: the node that has the address on its interface; two would be the end of it all.
holders() {
    local namespace
    for namespace in /run/netns/"$PREFIX"-{cp,n}[1-9]; do
        if [[ -e $namespace && $(ip -n "${namespace##*/}" -o addr show dev eth0) == *" $1/"* ]]; then
            printf '%s\n' "${namespace##*/"$PREFIX"-}"
        fi
    done
}

# Milliseconds. With the profile balanced a crash costs some 600 on a machine that is not busy; here all nodes share one.
LONGEST_OUTAGE=5000

# scenario WHAT FAULT PROMISED: brings about a fault of the holder, measures how long the VIP answers nobody, and mends the fault.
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

# Says which in $holder.
one_holder() {
    holder=$(holders "$VIP")
    [[ $holder =~ ^(cp|n)[1-9]$ ]]
}

# A node whose agent was killed keeps the address for a moment, but no longer answers for it.
held_elsewhere() {
    holders "$VIP" | grep -qvx "$1"
}

# Builds what asks.
need_probe() {
    need_network_tools
    need_jdk
    need_maven
    quick_maven --projects e2e --also-make package
}

# watch_clients IP…: notes from now on when they answer a client.
watch_clients() {
    # Emptied first, or the wait below could match the former watcher's line.
    : > "$RUN/log/clients.log"
    run_e2e dev.quorumvip.e2e.probe.EchoWatch "$CLIENT" "$@" > "$RUN/log/clients.log" 2>&1 &
    CLIENTS_WATCHER=$!
    wait_until 20 "somebody asks for the virtual IPs" grep -q '^asking ' "$RUN/log/clients.log"
    sed -n 's/^asking //p' "$RUN/log/clients.log" > "$RUN/clients.pid"
}

# The end of that: what clients saw is in the log, of each virtual IP.
watched_clients() {
    kill -TERM "$(< "$RUN/clients.pid")"
    rm "$RUN/clients.pid"
    wait "$CLIENTS_WATCHER" || true
}

# longest_silence IP: milliseconds in which it answered no client.
longest_silence() {
    awk -v ip="$1" '$1 == ip { print $2 }' "$RUN/log/clients.log"
}

# lost_replies IP: of some 200 each second.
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

# kill_java NODE agent|operator: its process there, if there is one.
# shellcheck disable=SC2016
kill_java() {
    on_node "$1" bash -c 'for p in /proc/[0-9]*; do
        if [[ $(tr "\0" " " < "$p/cmdline" 2> /dev/null) == "/opt/quorumvip/jre/bin/java "*"@/opt/quorumvip/etc/$0.jvm"* ]]; then kill -KILL "${p##*/}"; fi; done' "$2"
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
    # The kubelets start them anew, but without an API server they can do nothing.
    for node in $(running_nodes); do
        kill_java "$node" operator
    done
    kill_java "$1" agent
}
mend_kill_without_control_plane() {
    start_node cp1
    wait_until 120 "the API server is ready" kube get --raw /readyz
}
