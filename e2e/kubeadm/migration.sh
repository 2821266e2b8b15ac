# shellcheck shell=bash
# Migrates Services from another load balancer, following docs/kubernetes/LOAD-BALANCER.md. Sourced by bin/test-cluster.

# The guide's limits, in milliseconds. Migrating all Services at once takes until the operator Pods have been replaced.
PROMISED_MIGRATION=2000
PROMISED_MIGRATION_AT_ONCE=60000

# The Services and their addresses on the other load balancer. Two share an address.
ELSEWHERE=("blog $SUBNET.60" "mail $SUBNET.61" "dns $SUBNET.62" "dns-tcp $SUBNET.62" "wiki $SUBNET.63")

# Simulates MetalLB: creates Services with its annotations and with addresses in their status, and starts a fake speaker.
serve_elsewhere() {
    local service
    kube apply -f - > /dev/null << YAML
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: Service, metadata: {name: blog, annotations: {metallb.io/loadBalancerIPs: $SUBNET.60}},
     spec: {type: LoadBalancer, ports: [{port: 80}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: mail, annotations: {metallb.io/address-pool: lan}},
     spec: {type: LoadBalancer, ports: [{port: 25}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: dns, annotations: {metallb.io/allow-shared-ip: dns}},
     spec: {type: LoadBalancer, ports: [{port: 53, protocol: UDP}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: dns-tcp, annotations: {metallb.io/allow-shared-ip: dns}},
     spec: {type: LoadBalancer, ports: [{port: 53, protocol: TCP}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: wiki}, spec: {type: LoadBalancer, ports: [{port: 80}]}}
YAML
    for service in "${ELSEWHERE[@]}"; do
        kube patch service "${service% *}" --subresource=status --type=merge \
            --patch "{\"status\": {\"loadBalancer\": {\"ingress\": [{\"ip\": \"${service#* }\"}]}}}" > /dev/null
    done
    speak > "$RUN/log/speaker.log" 2>&1 &
    echo $! > "$RUN/speaker.pid"
    disown $!
    for service in "${ELSEWHERE[@]}"; do
        wait_until 10 "$service answers" answers "${service#* }"
    done
}

# A fake MetalLB speaker: n1 answers for the address of every LoadBalancer Service without a class. As with the real speaker, the
# address is not on an interface that virtual IPs use.
speak() {
    local name type ip
    local -A served=()
    while read -r name type ip; do
        if [[ $type == LoadBalancer/ && -n $ip ]]; then
            served[$name]=$ip
            ip -n "$PREFIX-n1" address replace "$ip/32" dev lo
        elif [[ -n ${served[$name]:-} ]]; then
            ip=${served[$name]}
            unset "served[$name]"
            [[ " ${served[*]} " == *" $ip "* ]] || ip -n "$PREFIX-n1" address delete "$ip/32" dev lo
        fi
    done < <(kube get services --watch \
        -o jsonpath='{.metadata.name} {.spec.type}/{.spec.loadBalancerClass} {.status.loadBalancer.ingress[0].ip}{"\n"}')
}

stop_speaking() {
    stop speaker
    ip -n "$PREFIX-n1" address flush dev lo scope global
}

# Declares MetalLB's kinds without their schemas, and converts a pool by the guide.
import_from_metallb() {
    local kind plural page=docs/kubernetes/LOAD-BALANCER.md
    local paths="s,^quorumvip,bin/quorumvip,; s,[a-z]*\.yaml,$RUN/&,g"
    for kind in IPAddressPool L2Advertisement BGPAdvertisement; do
        plural=${kind,,}s
        kube apply -f - > /dev/null << YAML
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: $plural.metallb.io}
spec:
  group: metallb.io
  scope: Namespaced
  names: {kind: $kind, plural: $plural}
  versions:
    - {name: v1beta1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
YAML
        kube wait --for=condition=Established "crd/$plural.metallb.io" > /dev/null
    done
    kube apply -f - > /dev/null << YAML
{apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: lan}, spec: {addresses: [$SUBNET.60/30, $SUBNET.64-$SUBNET.69]}}
---
{apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: {name: lan}}
YAML
    by_the_guide "$ROOT" $page 'quorumvip import metallb' "$paths"
    by_the_guide "$ROOT" $page 'kubectl apply -f pools.yaml' "$paths"
}

migrate_services() {
    local service
    say "moving Services from another load balancer"
    import_from_metallb
    settled
    watch_clients "$SUBNET".{60,61,62,63}
    migrate blog "$SUBNET.60"
    migrate mail "$SUBNET.61"
    migrate "dns dns-tcp" "$SUBNET.62"
    stop_speaking
    by_the_guide "$ROOT" docs/kubernetes/LOAD-BALANCER.md 'services.withoutClass=true'
    wait_until 60 "wiki is served" answers "$SUBNET.63"
    watched_clients
    for service in "${ELSEWHERE[@]}"; do
        migrated "${service% *}" "${service#* }"
    done
    kube delete service "${ELSEWHERE[@]% *}" --timeout=60s > /dev/null
}

# migrate "SERVICE…" IP: migrates Services that share an address together.
migrate() {
    local addresses
    addresses=$(addresses_of "$1")
    by_the_guide "$ROOT" docs/kubernetes/LOAD-BALANCER.md 'kubectl annotate service web' "s/get service web/get service ${1%% *}/; s/service web/service $1/"
    wait_until 30 "$1 has the addresses that it had" has_addresses "$1" "$addresses"
    wait_until 10 "$2 answers" answers "$2"
}

# addresses_of "SERVICE…": prints their cluster IPs and external IPs.
addresses_of() {
    local service
    for service in $1; do
        kube get service "$service" -o jsonpath='{.spec.clusterIP} {.status.loadBalancer.ingress[*].ip}{"\n"}'
    done
}

has_addresses() {
    [[ $(addresses_of "$1") == "$2" ]]
}

# migrated SERVICE IP: reports the outage that its clients saw.
migrated() {
    local silence promised=$PROMISED_MIGRATION
    [[ $1 != wiki ]] || promised=$PROMISED_MIGRATION_AT_ONCE
    silence=$(longest_silence "$2")
    say "  $1, $2: $(lost_replies "$2") replies lost, the longest time without an answer was $silence ms"
    promise "a Service came from another load balancer: $1 without an answer" "$silence" "$promised"
}
