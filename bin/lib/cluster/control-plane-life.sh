# shellcheck shell=bash
# The steps of the part 'control-plane' in which an administrator changes a running cluster. Sourced by bin/test-cluster.

# In milliseconds: the longest time without an answer while the address passes between keepalived and quorum-vip.
PROMISED_MIGRATION=2000

MANIFESTS=/etc/kubernetes/manifests

step_doctor() {
    local machine report
    machine=$(first_machine)
    for report in "$(on_node "$machine" quorumvip doctor)" \
        "$(kube -n kube-system exec "quorum-vip-agent-$machine" -c agent -- quorumvip doctor)"; do
        echo "$report" >> "$RUN/log/doctor.log"
        if [[ $report != *'a static Pod'*verdict* ]] || grep -E '^FAIL|^WARN +configuration' <<< "$report" >&2; then
            die "doctor does not accept the static Pod: see $RUN/log/doctor.log"
        fi
    done
    say "the working set on $machine, in MiB: $(working_set "$machine")"
}

working_set() {
    kube get --raw "/api/v1/nodes/$1/proxy/stats/summary" | jq --raw-output '[.pods[] | select(.podRef.name | startswith("quorum-vip-agent"))
        | .containers[] | "\(.name) \(.memory.workingSetBytes / 1048576 | round)"] | join(", ")'
}

# A second VIP of the control plane is in a subnet that the interface of the API server's address does not have.
step_subnet() {
    local machine first holder
    first=$(first_machine)
    in_hub ip link add br1 up type bridge
    for machine in $(running_machines cp); do
        ip link add "second-$machine" netns "$HUB" type veth peer name eth1 netns "$PREFIX-$machine"
        in_hub ip link set "second-$machine" master br1 up
        ip -n "$PREFIX-$machine" address add "198.51.100.$(number "$machine")/24" dev eth1
        ip -n "$PREFIX-$machine" link set eth1 up
    done
    logged subnet on_node "$first" quorumvip vip set second 198.51.100.5/24 --select quorumvip.io/control-plane=true
    wait_until 120 "the VIP is on eth1" second_is_on_eth1
    holder=$(second_is_on_eth1 '')
    in_hub ip link set "second-$holder" down
    wait_until 30 "the VIP has left the link that is down" second_is_on_eth1 "$holder"
    logged subnet on_node "$first" quorumvip vip delete second
    for machine in $(running_machines cp); do
        in_hub ip link delete "second-$machine"
    done
    in_hub ip link delete br1
}

# second_is_on_eth1 [NOT-ON]: prints the machine.
second_is_on_eth1() {
    local machine
    for machine in $(running_machines cp); do
        [[ $machine == "${1:-}" || $(ip -n "$PREFIX-$machine" -o address show dev eth1) != *' 198.51.100.5/'* ]] || { echo "$machine" && return; }
    done
    return 1
}

# Only the holder's API server refuses anonymous requests. Its etcd then hangs.
step_anonymous() {
    local holder etcd began
    holder=$(first_machine)
    on_node "$holder" cp "$MANIFESTS/kube-apiserver.yaml" /root/
    edit_manifest "$holder" kube-apiserver.yaml 's/^\( *\)- kube-apiserver$/&\n\1- --anonymous-auth=false/'
    wait_until 180 "$holder refuses anonymous requests" refuses_anonymous "$holder"
    wait_until 120 "the VIP is moved to $holder" move_vip "$holder"
    etcd=$(pgrep --ns "$(init_of "$holder")" --nslist net --exact etcd)
    began=$(now)
    kill -STOP "$etcd"
    wait_until 30 "the VIP has left $holder" taken_over_since "$began" "$holder"
    kill -CONT "$etcd"
    say "without anonymous requests, the holder's etcd hangs: the VIP moves after $(taken_over_since "$began" "$holder" | cut -d ' ' -f 1) ms"
    on_node "$holder" mv /root/kube-apiserver.yaml "$MANIFESTS/"
    await_control_plane
}

# edit_manifest MACHINE FILE SED-COMMAND: the kubelet would also read the temporary file of 'sed -i'.
edit_manifest() {
    on_node "$1" cp "$MANIFESTS/$2" /root/edited.yaml
    on_node "$1" sed -i "$3" /root/edited.yaml
    on_node "$1" mv /root/edited.yaml "$MANIFESTS/$2"
}

refuses_anonymous() {
    [[ $(ip netns exec "$CLIENT" curl --silent --insecure --max-time 2 "https://$(address_of "$1"):6443/readyz") == *Unauthorized* ]]
}

move_vip() {
    on_node "$1" quorumvip vip move control-plane --to "$1" && [[ $(holders "$VIP") == "$1" ]]
}

# Back to keepalived, without any trace of quorum-vip, and over again. The machines have no keepalived, so the host's runs in their
# network namespaces.
step_keepalived() {
    local machine machines began
    need_program keepalived keepalived
    mapfile -t machines < <(running_machines cp)
    began=$(now)
    as_printed "${machines[0]}" 'systemctl start keepalived' 's/ && systemctl .*//'
    start_keepalived "${machines[0]}" MASTER 255
    for machine in "${machines[@]:1}"; do
        start_keepalived "$machine" BACKUP 100
    done
    sleep 5
    was_silent_briefly "$began" "back to keepalived"
    began=$(now)
    remove_static_pods
    for machine in "${machines[@]}"; do
        as_printed "$machine" 'kubeadm init' '/^kubeadm/d'
    done
    for machine in "${machines[@]}"; do
        wait_until 180 "$machine is a member" is_live_member "$machine"
    done
    for machine in "${machines[@]:1}" "${machines[0]}"; do
        kill "$(< "$RUN/keepalived-$machine.pid")"
        wait_until 10 "keepalived has stopped" has_ended "$(< "$RUN/keepalived-$machine.pid")"
        rm "$RUN/keepalived-$machine.pid"
    done
    wait_until 30 "quorum-vip holds the address" status '.vips[0].holder'
    was_silent_briefly "$began" "over from keepalived"
    await_control_plane
}

# start_keepalived MACHINE STATE PRIORITY
start_keepalived() {
    local files=$RUN/$1/keepalived
    printf 'vrrp_instance api {\n state %s\n priority %s\n interface eth0\n virtual_router_id 51\n virtual_ipaddress {\n  %s/24\n }\n}\n' \
        "$2" "$3" "$VIP" > "$files.conf"
    start "keepalived-$1" ip netns exec "$PREFIX-$1" keepalived --dont-fork --log-console --no-syslog --vrrp --use-file "$files.conf" \
        --pid "$files.pid" --vrrp_pid "$files-vrrp.pid"
}

# With their data, and the record of the founding.
remove_static_pods() {
    local machine
    for machine in $(running_machines cp); do
        stop_static_pod "$machine"
        on_node "$machine" rm -r /var/lib/quorumvip /run/quorumvip-control-plane
    done
    kube --server "https://$(address_of "$machine"):6443" -n kube-system delete secret quorum-vip-control-plane > /dev/null
}

# The previous release founds a new cluster with its own manifest, which is then replaced on one machine at a time.
# shellcheck disable=SC2154 # build_release_image sets them
step_upgrade() {
    local machine cluster began
    if ! is_in_repository "$PREVIOUS_RELEASE"; then
        say "$PREVIOUS_RELEASE is not in this repository (a shallow clone?): the upgrade from it is SKIPPED"
        return
    fi
    build_release_image "$PREVIOUS_RELEASE"
    load_image "$former_image"
    remove_static_pods
    for machine in $(running_machines cp); do
        on_node "$machine" tee "$MANIFESTS/quorum-vip.yaml" < "$former/deploy/static-pod/quorum-vip.yaml" > /dev/null
    done
    await_control_plane
    cluster=$(cluster_id) began=$(now)
    for machine in $(running_machines cp); do
        as_printed "$machine" 'kubeadm init' '/^kubeadm/d'
        wait_until 180 "$machine is upgraded" status ".node.version | startswith(\"$(project_version)\")" "$machine"
        await_control_plane
        wait_until 120 "$machine follows the Secret" on_node "$machine" test -s /var/lib/quorumvip/static-pod/credentials
    done
    is_still_cluster "$cluster"
    was_silent_briefly "$began" "$PREVIOUS_RELEASE is upgraded" "$PROMISED_FAILOVER"
}

# stop_static_pod MACHINE: moves its manifest to /root.
stop_static_pod() {
    on_node "$1" mv "$MANIFESTS/quorum-vip.yaml" /root/
    wait_until 90 "the static Pod on $1 has stopped" on_node "$1" bash -c '! pidof java'
}

# was_silent_briefly TIME WHAT [PROMISED]
was_silent_briefly() {
    local silence
    wait_until 10 "the observer reaches the VIP" has_reply_since "$(now)"
    silence=$(silence_since "$1")
    say "$2: the longest time without an answer was $silence ms"
    promise "$2" "$silence" "${3:-$PROMISED_MIGRATION}"
    ((silence <= LONGEST_OUTAGE)) || die "that is longer than $LONGEST_OUTAGE ms"
}

# The machines get a new sa.key one at a time, and the first one restarts its Pod at once. The API servers accept both keys.
# A machine that joined later would get the former key from kubeadm. To include workers, run the steps 'form install rotate'.
step_rotate() {
    local machine began cluster former
    need_program openssl openssl
    began=$(now) cluster=$(cluster_id) former=$(chart_key)
    ! by_the_guide "$ROOT" charts/quorum-vip/README.md 'the same keys would return' || die "the chart's procedure does not refuse"
    openssl genrsa -out "$RUN/sa.key" 2048 2> /dev/null
    for machine in $(running_machines cp); do
        openssl rsa -in "$RUN/sa.key" -pubout 2> /dev/null | on_node "$machine" tee -a /etc/kubernetes/pki/sa.pub > /dev/null
    done
    for machine in $(running_machines cp); do
        on_node "$machine" tee /etc/kubernetes/pki/sa.key < "$RUN/sa.key" > /dev/null
        [[ $machine != "$(first_machine)" ]] || restart_static_pod "$machine"
    done
    as_printed "$(first_machine)" 'rotation}=complete'
    for machine in $(running_machines cp); do
        restart_static_pod "$machine"
    done
    if [[ -n $former ]]; then
        [[ $(chart_key) != "$former" ]] || die "the chart's agents have their former key"
        logged rotate kube -n "$RELEASE_NAMESPACE" rollout restart daemonset quorum-vip-agent
        logged rotate kube -n "$RELEASE_NAMESPACE" rollout status daemonset quorum-vip-agent --timeout=300s
        await_installation
    fi
    is_still_cluster "$cluster"
    was_silent_briefly "$began" "sa.key is rotated" "$PROMISED_FAILOVER"
}

# Empty without the chart.
chart_key() {
    kube -n "$RELEASE_NAMESPACE" get secret quorum-vip-agent-tls --ignore-not-found -o 'jsonpath={.data.tls\.key}'
}

restart_static_pod() {
    stop_static_pod "$1"
    on_node "$1" mv /root/quorum-vip.yaml "$MANIFESTS/"
    await_control_plane
}
