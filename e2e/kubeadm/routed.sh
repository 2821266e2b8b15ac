# shellcheck shell=bash
# A Service whose address is in no subnet of the nodes. The chart's BIRD announces it to the hub, which is the client's router. Sourced
# by bin/test-cluster.

ROUTED_IP=10.202.0.10
NODES_AS=65001
ROUTER_AS=65000
BGP_PASSWORD=test-cluster

show_routed_service() {
    say "a Service with a routed address"
    "$ROOT/bin/image" --bird --output "$RUN/bird.tar" > /dev/null
    load_image "$RUN/bird.tar"
    start_router "$RUN/bird.tar"
    start_web_servers
    kube -n "$RELEASE_NAMESPACE" create secret generic bgp --from-literal "password=$BGP_PASSWORD" > /dev/null
    # shellcheck disable=SC2016 # sed's last line
    by_the_guide "$ROOT" charts/quorum-vip/README.md bgp.localAs '$s/$/ --set bgp.passwordSecret=bgp/'
    rolled_out daemonset/quorum-vip-agent
    wait_until 30 "BIRD shows its session" has_session
    kube apply -f - > /dev/null << YAML
apiVersion: quorumvip.io/v1alpha1
kind: VirtualIPPool
metadata: {name: routed}
spec: {addresses: [$ROUTED_IP-$ROUTED_IP], autoAssign: false, template: {advertise: Route}}
---
apiVersion: v1
kind: Service
metadata: {name: routed, annotations: {quorumvip.io/pool: routed}}
spec:
  type: LoadBalancer
  loadBalancerClass: quorumvip.io/vip
  externalTrafficPolicy: Local
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080}]
YAML
    wait_until 60 "the Service 'routed' shows its address" shows routed "$ROUTED_IP"
    wait_until 60 "the Pod on the node with the routed address answers" answers_where_it_is "$ROUTED_IP"
    say "  the router has: $(in_hub ip route show "$ROUTED_IP")"
    outlives_its_node "$ROUTED_IP" "the node of a routed Service dies, and its BGP session has not timed out"
    [[ -z $(kube get events --field-selector reason=OutsideSubnet -o name) ]] || die "a routed address got the warning OutsideSubnet"
    kube delete service routed --timeout=60s > /dev/null
    wait_until 30 "the router has no route to $ROUTED_IP" has_no_route
}

has_session() {
    [[ $(eval "$(guide_commands "$ROOT/charts/quorum-vip/README.md" birdcl)") == *Established* ]]
}

has_no_route() {
    [[ -z $(in_hub ip route show "$ROUTED_IP") ]]
}

# start_router IMAGE: runs that image's BIRD in the hub.
start_router() {
    local tree=$RUN/router layer node
    mkdir -p "$tree"
    layer=$(tar --extract --to-stdout --file "$1" manifest.json | sed 's/.*"Layers":\["\([^"]*\)".*/\1/')
    tar --extract --to-stdout --file "$1" "$layer" | tar --extract --gzip --directory "$tree"
    cat > "$tree/etc/bird.conf" << CONFIG
log stderr all;
router id $SUBNET.1;
protocol device {}
protocol kernel { ipv4 { export all; }; }
template bgp node {
  local $SUBNET.1 as $ROUTER_AS;
  password "$BGP_PASSWORD";
  hold time 90;
  connect retry time 2;
  error wait time 1, 2;
  ipv4 { import all; export none; };
}
CONFIG
    for node in $(running_nodes); do
        echo "protocol bgp $node from node { neighbor $(address_of "$node") as $NODES_AS; }"
    done >> "$tree/etc/bird.conf"
    # The client shares the nodes' segment. After an ICMP redirect it would bypass the router.
    in_hub sysctl -qw net.ipv4.conf.{all,br0}.send_redirects=0
    # BIRD reads random bytes by getrandom(2), and so needs no /dev.
    start router ip netns exec "$HUB" chroot "$tree" /usr/sbin/bird -f -c /etc/bird.conf
}
