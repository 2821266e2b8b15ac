# shellcheck shell=bash
# The steps of the part 'control-plane' that are about who votes. Sourced by bin/test-cluster.

# Seconds. The operator and the agents act on a label within two.
LABEL_OBSERVATION=10

# The cluster with external etcd also has its certificates outside /etc/kubernetes.
OTHER_CERTIFICATES_DIR=/var/lib/certificates

# Needs the workers and the operator.
step_labels() {
    local workers worker
    mapfile -t workers < <(running_nodes)
    say "the workers' Nodes get the control plane's label"
    kube label node "${workers[0]}" quorumvip.io/control-plane=false > /dev/null
    kube label node "${workers[@]:1}" quorumvip.io/control-plane=true quorumvip.io/witness=true > /dev/null
    sleep "$LABEL_OBSERVATION"
    no_worker_is_labelled > /dev/null || die "a worker's member has a label that allows a vote"
    say "two workers vote, as after 0.4.0 copied that label"
    kube -n "$RELEASE_NAMESPACE" scale deployment quorum-vip-operator --replicas 0 > /dev/null
    kube -n "$RELEASE_NAMESPACE" wait --for=delete pod -l app.kubernetes.io/component=operator --timeout=120s > /dev/null
    for worker in "${workers[@]:0:2}"; do
        label_member "$worker" '{"quorumvip.io/node": "true", "quorumvip.io/control-plane": "true"}'
    done
    wait_until 60 "five members vote" status '[.members[] | select(.role == "voter")] | length == 5'
    kube -n "$RELEASE_NAMESPACE" scale deployment quorum-vip-operator --replicas 2 > /dev/null
    wait_until 180 "the operator has corrected the workers" no_worker_is_labelled
    await_control_plane
    kube label node "${workers[@]}" quorumvip.io/control-plane- quorumvip.io/witness- > /dev/null
}

no_worker_is_labelled() {
    status 'all(.members[] | select(.name | startswith("n")) | .labels; has("quorumvip.io/control-plane") or has("quorumvip.io/witness") | not)'
}

# label_member NAME JSON
label_member() {
    local machine tls
    machine=$(first_machine)
    tls=/proc/$(init_of "$machine")/root/run/quorumvip-control-plane/tls
    logged labels ip netns exec "$CLIENT" curl --silent --show-error --fail --insecure --max-time 10 --cert "$tls/tls.crt" \
        --key "$tls/tls.key" --request PUT --json "{\"labels\": $2}" "https://$(address_of "$machine"):9900/v1/members/$1/labels"
}

# Needs a control plane of one machine. Cluster API's order: the old machine's agent never stops in an orderly way.
step_replace_single() {
    local cluster old new=cp7 member
    cluster=$(cluster_id) old=$(first_machine)
    [[ $(running_machines cp) == "$old" ]] || die "the control plane has more than one machine"
    say "$new replaces $old, whose power is cut"
    start_node "$new"
    join_by_the_guide "$new"
    wait_until 180 "the API server on $new is ready" api_answers "$(address_of "$new")"
    logged drain kube drain "$old" --ignore-daemonsets --delete-emptydir-data --timeout=120s
    member=$(stacked_etcdctl "$new" member list | awk -F ', ' -v name="$old" '$3 == name { print $1 }')
    wait_until 60 "the etcd member of $old is removed" stacked_etcdctl "$new" member remove "$member"
    wait_until 60 "the VIP has left $old" held_elsewhere "$old"
    wait_until 30 "the vote has followed the VIP" has_only_vote "$new"
    kill_node "$old"
    sleep 2
    wait_until 60 "the API server answers at the VIP" api_answers "$VIP"
    kube delete node "$old" > /dev/null
    wait_until 90 "the member $old is removed" is_no_member "$old"
    await_control_plane
    is_still_cluster "$cluster"
}

# stacked_etcdctl MACHINE ARG…
stacked_etcdctl() {
    local pki=/etc/kubernetes/pki/etcd
    on_node "$1" etcdctl --endpoints https://127.0.0.1:2379 --cacert "$pki/ca.crt" --cert "$pki/server.crt" --key "$pki/server.key" "${@:2}"
}

has_only_vote() {
    [[ $(voters "$1") == "$1" ]] && status '.failureTolerance.changing == false' "$1"
}

# Switches all machines off, and forms a new cluster: two control-plane machines, and one with their etcd and the witness.
step_witness() {
    local machines etcd=n9 holder command
    mapfile -t machines < <(running_machines)
    kill_node "${machines[@]}"
    start_node cp8 cp9 "$etcd"
    init_with_external_etcd cp8 "$etcd"
    join_by_the_guide cp9 "--certificates-dir $OTHER_CERTIFICATES_DIR"
    say "$etcd joins as a witness"
    command=$(on_node cp8 quorumvip members add)
    install_service "$etcd"
    logged witness on_node "$etcd" bash -c "$command"
    wait_until 60 "the cluster survives a failure" survives_a_failure
    logged witness on_node "$etcd" quorumvip status
    # Long enough for the static Pods to remove a member that has no Node.
    sleep "$OBSERVATION"
    [[ $(voters | xargs) == "cp8 cp9 $etcd" ]] || die "the voters are $(voters | xargs)"
    for _ in 1 2; do
        wait_until 60 "one machine holds the VIP" one_holder
        say "the power of $holder fails"
        kill_node "$holder"
        wait_until 30 "the API server answers at the VIP" api_answers "$VIP"
        start_node "$holder"
        wait_until 180 "the API server on $holder is ready" api_answers "$(address_of "$holder")"
        wait_until 120 "the cluster survives a failure" survives_a_failure
    done
}

survives_a_failure() {
    status '.failureTolerance | .failures == 1 and (.changing | not)'
}

# init_with_external_etcd MACHINE ETCD-MACHINE
init_with_external_etcd() {
    local url
    url=http://$(address_of "$2"):2379
    on_node "$2" bash -c "setsid etcd --data-dir /var/lib/external-etcd --listen-client-urls $url --advertise-client-urls $url \
        > /var/log/etcd.log 2>&1 < /dev/null &"
    wait_until 60 "etcd answers" on_node "$1" etcdctl --endpoints "$url" endpoint health
    on_node "$1" tee /root/kubeadm.yaml > /dev/null << CONFIG
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(on_node "$1" kubeadm version --output short)
controlPlaneEndpoint: $VIP:6443
certificatesDir: $OTHER_CERTIFICATES_DIR
etcd: {external: {endpoints: ["$url"]}}
CONFIG
    write_manifest "$1" "--certificates-dir $OTHER_CERTIFICATES_DIR"
    # Without the wrapper, whose --kubernetes-version does not go with --config. Debian's etcd is older than kubeadm wants.
    logged "$1" on_node "$1" /opt/kubernetes/kubeadm init --config /root/kubeadm.yaml --upload-certs --skip-phases addon \
        --ignore-preflight-errors ExternalEtcdVersion
    take_credentials "$1" --config /root/kubeadm.yaml
    await_nodes "$1"
}

# install_service MACHINE: stands in for the package and for systemd, as far as 'quorumvip join' needs them.
install_service() {
    on_node "$1" mkdir -p /run/systemd/system
    on_node "$1" tee -a /etc/passwd > /dev/null <<< 'quorumvip:x:65532:65532::/var/lib/quorumvip:/usr/sbin/nologin'
    on_node "$1" tee -a /etc/group > /dev/null <<< 'quorumvip:x:65532:'
    on_node "$1" tee /usr/local/sbin/systemctl > /dev/null << 'SYSTEMCTL'
#!/usr/bin/env bash
[[ $* == 'restart quorumvip' ]] || exit 0
setsid quorumvip start --config /etc/quorumvip/quorumvip.yaml >> /var/log/quorumvip.log 2>&1 < /dev/null &
for _ in {1..300}; do
    ! (: < /dev/tcp/127.0.0.1/9900) 2> /dev/null || exit 0
    sleep 0.2
done
exit 1
SYSTEMCTL
}
