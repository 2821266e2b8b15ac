# shellcheck shell=bash
# The steps of the part 'control-plane' in which an administrator changes a running cluster. Sourced by bin/test-cluster.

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

# The package is installed for its command, and purged. The machine has no libpcap, which only the package's agent would need.
step_purge() {
    local machine member
    machine=$(first_machine) member=$(status .node.id)
    logged purge "$ROOT/bin/package" --format deb --no-cache --output "$RUN/package"
    # The link stands in for the package.
    on_node "$machine" mv /opt/quorumvip /opt/quorumvip.link
    on_node "$machine" tee /tmp/quorumvip.deb < "$(echo "$RUN"/package/*.deb)" > /dev/null
    logged purge on_node "$machine" dpkg --force-depends --install /tmp/quorumvip.deb
    logged purge on_node "$machine" /usr/bin/quorumvip status
    logged purge on_node "$machine" dpkg --purge quorumvip
    on_node "$machine" mv -T /opt/quorumvip.link /opt/quorumvip
    restart_static_pod "$machine"
    [[ $(status .node.id) == "$member" ]] || die "$machine has lost its data"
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

# stop_static_pod MACHINE: moves its manifest to /root.
stop_static_pod() {
    on_node "$1" mv "$MANIFESTS/quorum-vip.yaml" /root/
    wait_until 90 "the static Pod on $1 has stopped" on_node "$1" bash -c '! pidof java'
}

# was_silent_briefly TIME WHAT PROMISED
was_silent_briefly() {
    local silence
    wait_until 10 "the observer reaches the VIP" has_reply_since "$(now)"
    silence=$(silence_since "$1")
    say "$2: the longest time without an answer was $silence ms"
    promise "$2" "$silence" "$3"
    ((silence <= LONGEST_OUTAGE)) || die "that is longer than $LONGEST_OUTAGE ms"
}

# The machines get a new sa.key one at a time, and the first one restarts its Pod at once. The API servers accept both keys.
# The chart's agents take part if the step 'install' has run.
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
    # Machines that join later download the key.
    logged rotate on_node "$(first_machine)" /opt/kubernetes/kubeadm init phase upload-certs --upload-certs \
        --certificate-key "$(printed_by_init '--certificate-key [0-9a-f]+' | cut -d ' ' -f 2)"
    as_printed "$(first_machine)" 'rotation}=complete'
    if [[ -n $former ]]; then
        [[ $(chart_key) != "$former" ]] || die "the chart's agents have their former key"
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

# Needs a control plane of one machine. Its API server gets a certificate of a new CA first, and the kubeconfigs follow later.
step_ca() {
    local machine began processes endpoint=(--control-plane-endpoint "$VIP:6443")
    machine=$(first_machine)
    [[ $(running_machines cp) == "$machine" ]] || die "the control plane has more than one machine"
    began=$(now) processes=$(on_node "$machine" pidof java)
    say "the API server on $machine gets a new CA"
    on_node "$machine" rm /etc/kubernetes/pki/{ca,apiserver,apiserver-kubelet-client}.{crt,key}
    init_phase "$machine" certs all "${endpoint[@]}"
    pkill -KILL --ns "$(init_of "$machine")" --nslist net --exact kube-apiserver
    wait_until 180 "status blames the kubeconfig" status \
        'any(.findings[]; .code == "MEMBERSHIP_FAILING" and (.cause | contains("controller-manager.conf")))'
    say "the kubeconfigs get the new CA"
    on_node "$machine" rm -f /etc/kubernetes/{admin,super-admin,kubelet,controller-manager,scheduler}.conf
    init_phase "$machine" kubeconfig all "${endpoint[@]}"
    on_node "$machine" cat /etc/kubernetes/admin.conf > "$RUN/admin.kubeconfig"
    wait_until 60 "status reports that membership works" status 'all(.findings[]?; .code != "MEMBERSHIP_FAILING")'
    await_control_plane
    kube -n kube-system delete secret quorum-vip-control-plane > /dev/null
    wait_until 30 "membership has created its Secret again" kube -n kube-system get secret quorum-vip-control-plane
    [[ $(on_node "$machine" pidof java) == "$processes" ]] || die "a container of the static Pod has restarted"
    was_silent_briefly "$began" "the CA is replaced" "$PROMISED_FAILOVER"
}

# init_phase MACHINE ARG…: without the wrapper, whose --skip-phases does not go with a phase.
init_phase() {
    logged "$1" on_node "$1" /opt/kubernetes/kubeadm init phase "${@:2}" --kubernetes-version "$(on_node "$1" kubeadm version --output short)"
}
