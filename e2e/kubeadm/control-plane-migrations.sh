# shellcheck shell=bash
# The steps of the part 'control-plane' in which the VIP comes from keepalived or from other manifests. Sourced by bin/test-cluster.

# In milliseconds: the longest time without an answer while the address changes hands.
PROMISED_MIGRATION=2000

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
    was_silent_briefly "$began" "back to keepalived" "$PROMISED_MIGRATION"
    began=$(now)
    remove_static_pods
    add_static_pods
    for machine in "${machines[@]:1}" "${machines[0]}"; do
        kill "$(< "$RUN/keepalived-$machine.pid")"
        wait_until 10 "keepalived has stopped" has_ended "$(< "$RUN/keepalived-$machine.pid")"
        rm "$RUN/keepalived-$machine.pid"
    done
    wait_until 30 "quorum-vip holds the address" status '.vips[0].holder'
    was_silent_briefly "$began" "over from keepalived" "$PROMISED_MIGRATION"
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

# While another program has the address.
add_static_pods() {
    local machine
    for machine in $(running_machines cp); do
        write_manifest "$machine"
    done
    for machine in $(running_machines cp); do
        wait_until 180 "$machine is a member" is_live_member "$machine"
    done
    wait_until 60 "the agents report the conflict" status '.vips[0].addressConflict'
}

# With their data, and the record of the founding.
remove_static_pods() {
    local machine
    for machine in $(running_machines cp); do
        stop_static_pod "$machine"
        on_node "$machine" rm -rf /var/lib/quorumvip /run/quorumvip-control-plane
    done
    as_printed "$machine" 'delete secret quorum-vip-control-plane' 's/$/ --ignore-not-found/'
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
        write_manifest "$machine"
        await_upgrade "$machine"
        wait_until 120 "$machine follows the Secret" on_node "$machine" test -s /var/lib/quorumvip/static-pod/credentials
    done
    is_still_cluster "$cluster"
    was_silent_briefly "$began" "$PREVIOUS_RELEASE is upgraded" "$PROMISED_FAILOVER"
}

# Manifests with a configuration for each machine found a new cluster, and are then replaced by the guide's manifest.
# shellcheck disable=SC2034 # status reads STATUS_TLS
step_per_machine() {
    local machine began holder STATUS_TLS=/etc/quorumvip/tls
    remove_static_pods
    install_per_machine_manifests
    await_control_plane
    wait_until 60 "one machine holds the VIP" one_holder
    began=$(now)
    as_printed "$holder" 'ip address add' "1i export QUORUMVIP_HTTP=$(address_of "$holder"):9900 QUORUMVIP_TLS_CA_FILE=/root/operator/ca.crt \
        QUORUMVIP_TLS_CERT_FILE=/root/operator/tls.crt QUORUMVIP_TLS_KEY_FILE=/root/operator/tls.key"
    remove_static_pods
    for machine in $(running_machines cp); do
        on_node "$machine" rm -r /etc/quorumvip /root/operator
    done
    STATUS_TLS=
    add_static_pods
    on_node "$holder" ip address delete "$VIP/24" dev eth0
    wait_until 30 "quorum-vip holds the address" status '.vips[0].holder'
    was_silent_briefly "$began" "over from the manifests for each machine" "$PROMISED_MIGRATION"
    await_control_plane
}

# The first machine founds the cluster, and the others join it.
install_per_machine_manifests() {
    local machine first files=$RUN/per-machine role
    need_program openssl openssl
    need_jdk
    rm -rf "$files" && mkdir "$files"
    head -c 32 /dev/urandom | base64 > "$files/cluster.secret"
    (cd -- "$files" && logged per-machine bash -euc "$(guide_commands "$ROOT/docs/machines/SECURITY.md" 'CN=quorum-vip')")
    first=$(first_machine)
    for machine in $(running_machines cp); do
        role=(--join "$(address_of "$first")")
        [[ $machine != "$first" ]] || role=(--peers "$(address_of "$first")" --vip "$VIP/24" --health-check-port 6443)
        logged per-machine "$ROOT/bin/quorumvip" manifest static-pod --interface eth0 --tls --node-ip "$(address_of "$machine")" \
            --output-dir "$files/$machine" "${role[@]}"
        cp -r "$files/agent" "$files/$machine/etc/quorumvip/tls"
        cp "$files/cluster.secret" "$files/$machine/etc/quorumvip/"
        tar -C "$files" -c operator | on_node "$machine" tar -C /root -x
        tar -C "$files/$machine" --owner 65532 --group 65532 --numeric-owner -c etc/quorumvip | on_node "$machine" tar -C / -x
        on_node "$machine" tee "$MANIFESTS/quorum-vip.yaml" < "$files/$machine$MANIFESTS/quorum-vip.yaml" > /dev/null
    done
}

await_upgrade() {
    wait_until 180 "$1 is upgraded" status ".node.version | startswith(\"$(project_version)\")" "$1"
    await_control_plane
}
