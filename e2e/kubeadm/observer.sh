# shellcheck shell=bash
# A client that notices two holders. It pings the VIP every 10 ms in broadcast frames, so every machine that serves the address
# replies, whatever ARP caches say. A reply's TTL identifies the machine. Sourced by bin/test-cluster.

OBSERVER=$PREFIX-observer
OBSERVED=$RUN/log/observer.log

start_observer() {
    plug_in "$OBSERVER" 101
    ip -n "$OBSERVER" neighbour add "$VIP" lladdr ff:ff:ff:ff:ff:ff dev eth0 nud permanent
    start observer ip netns exec "$OBSERVER" env LC_ALL=C ping -D -n -i 0.01 "$VIP"
}

# The current time, in the format of the observer's log.
now() {
    echo "${EPOCHREALTIME/,/.}"
}

# replies_since TIME: prints 'MILLISECONDS-SINCE-TIME MACHINE' for each reply.
replies_since() {
    awk -F '[][]|ttl=1| time=' -v since="$1" '/ ttl=1.* ms/ && $2 >= since {
        printf "%d %s%d\n", ($2 - since) * 1000, $4 < 20 ? "cp" : "n", $4 % 10
    }' "$OBSERVED"
}

# taken_over_since TIME FORMER-HOLDER: prints the first reply of another machine, as replies_since does. Fails if there is none.
taken_over_since() {
    replies_since "$1" | awk -v former="$2" '$2 != former && !found { print; found = 1 } END { exit !found }'
}

# silence_since TIME: the longest time between two replies, in milliseconds.
silence_since() {
    replies_since "$1" | awk '$1 - last > longest { longest = $1 - last } { last = $1 } END { print longest + 0 }'
}

has_reply_since() {
    [[ -n $(replies_since "$1") ]]
}

# Also fails if the observer gets no replies, because it would then prove nothing.
never_reached_two_holders() {
    wait_until 10 "the observer reaches the VIP" has_reply_since "$(now)"
    ! grep -B 1 -m 3 'DUP!' "$OBSERVED" >&2 || die "two machines answered the same request for $VIP"
}
