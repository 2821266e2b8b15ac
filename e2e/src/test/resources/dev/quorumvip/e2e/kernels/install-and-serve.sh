#!/usr/bin/env bash
# Runs in the emulated machine of Arm64PackageIT. Installs the .deb file $1, creates a cluster as the README does, and pings its
# virtual IP from a second network namespace.
set -euo pipefail
trap 'journalctl --no-pager --output cat --unit quorumvip' EXIT

VIP=192.0.2.5

# await WHAT COMMAND...: repeats the command until it succeeds, for at most a minute of the guest's time.
await() {
    local deadline=$((SECONDS + 60))
    until "${@:2}"; do
        ((SECONDS < deadline)) || { echo "timed out: $1" && exit 1; }
        sleep 0.2
    done
    echo "seen: $1"
}

answers() {
    ip netns exec client ping -c 1 -W 1 "$1" > /dev/null
}

is_silent() {
    ! answers "$1"
}

# is_bound FLAG...: whether eth0 has the VIP with these flags.
# shellcheck disable=SC2120 # await passes the flags
is_bound() {
    [[ -n $(ip -oneline address show dev eth0 to $VIP "$@") ]]
}

ip netns add client
ip link add eth0 type veth peer name eth0 netns client
ip address add 192.0.2.11/24 dev eth0
ip link set eth0 up
ip route add default via 192.0.2.1
ip -n client address add 192.0.2.1/24 dev eth0
ip -n client link set eth0 up

echo "machine: $(uname -m)"
dpkg --install "$1"
dpkg-query --show --showformat 'package: ${Architecture} ${Status}\n' quorumvip
quorumvip init "$VIP/24"

await "the VIP answers" answers $VIP
await "the VIP is bound" is_bound
curl --silent --show-error --fail http://127.0.0.1:9900/metrics | grep '^quorumvip_fence_layer_armed'

# The address no longer expires, so only nftables can silence it.
systemctl kill --signal STOP quorumvip
ip address replace "$VIP/24" dev eth0
await "the VIP of the paused agent is silent" is_silent $VIP
await "the machine's own address answers" answers 192.0.2.11
await "the VIP is still bound" is_bound permanent

systemctl kill --signal CONT quorumvip
await "the VIP answers again" answers $VIP

systemctl stop quorumvip
systemctl show --property Result --property NRestarts quorumvip
is_bound || echo "seen: the stopped agent has removed the VIP"
