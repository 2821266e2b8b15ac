# shellcheck shell=bash
# Compares the outages of a rollout behind externalTrafficPolicy Local and Cluster. Sourced by bin/test-cluster.

ROLLOUT_LOCAL_IP=$SUBNET.80
ROLLOUT_CLUSTER_IP=$SUBNET.81
# How much longer the outage with Local may be, in milliseconds.
PROMISED_LOCAL_EXTRA=500
# The number of other Local Services in the second measurement. All machines share the host's cores, and the checks of 200
# Services alone take more than half of two slow ones. Any further load then makes checks time out, which adds more.
ROLLOUT_SERVICES=${ROLLOUT_SERVICES:-$(($(nproc) < 4 ? 100 : 200))}
ROLLOUTS=3

compare_rollouts() {
    start_web_servers
    deploy_one_replica
    wait_until 60 "the Local Service answers" client_asks "$ROLLOUT_LOCAL_IP"
    wait_until 60 "the Cluster Service answers" client_asks "$ROLLOUT_CLUSTER_IP"
    settled
    measure_rollouts "a rollout"
    if ((ROLLOUT_SERVICES > 0)); then
        say "creating $ROLLOUT_SERVICES more Local Services"
        bystander_services | kube create -f - > /dev/null
        wait_until 300 "all Services have their addresses" all_services_have_addresses
        settled
        measure_rollouts "a rollout among $ROLLOUT_SERVICES Local Services"
    fi
    kube delete service,deployment,virtualippool -l part=rollout --wait=false > /dev/null
    wait_until 300 "the Services are deleted" no_rollout_services
}

# The Pod has no preStop hook, and exits on SIGTERM at once. Its successor always starts on another node.
deploy_one_replica() {
    kube apply -f - > /dev/null << YAML
apiVersion: v1
kind: List
items:
  - {apiVersion: quorumvip.io/v1alpha1, kind: VirtualIPPool, metadata: {name: rollout, labels: {part: rollout}},
     spec: {addresses: [$ROLLOUT_LOCAL_IP-$ROLLOUT_CLUSTER_IP], autoAssign: false}}
  - {apiVersion: quorumvip.io/v1alpha1, kind: VirtualIPPool, metadata: {name: bystanders, labels: {part: rollout}},
     spec: {addresses: [198.18.0.0/20], autoAssign: false, template: {interface: eth0}}}
  - $(rollout_service rolling-local "quorumvip.io/addresses: $ROLLOUT_LOCAL_IP" Local rolling)
  - $(rollout_service rolling-cluster "quorumvip.io/addresses: $ROLLOUT_CLUSTER_IP" Cluster rolling)
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: rolling, labels: {part: rollout}}
    spec:
      selector: {matchLabels: {app: rolling}}
      template:
        metadata: {labels: {app: rolling}}
        spec:
          automountServiceAccountToken: false
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: rolling}}}
          containers:
            - name: web
              image: localhost/web:1
              command: [/bin/sh, -c, 'trap "exit 0" TERM; /bin/busybox httpd -f -p 0.0.0.0:8080 -h /www & wait']
YAML
}

# rollout_service NAME ANNOTATION POLICY APP: prints a Service on one line.
rollout_service() {
    printf '{apiVersion: v1, kind: Service, metadata: {name: %s, labels: {part: rollout}, annotations: {%s}}, ' "$1" "$2"
    printf 'spec: {type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, externalTrafficPolicy: %s, ' "$3"
    printf 'selector: {app: %s}, ports: [{port: 80, targetPort: 8080}]}}\n' "$4"
}

bystander_services() {
    local i
    for ((i = 0; i < ROLLOUT_SERVICES; i++)); do
        echo ---
        rollout_service "bystander-$i" "quorumvip.io/pool: bystanders" Local web
    done
}

all_services_have_addresses() {
    local services
    services=$(kube get services -l part=rollout) && [[ $services != *"<pending>"* ]]
}

# Waits until the cores are a fifth idle, so that a rollout does not pay for the previous step. Gives up after a minute.
await_idle_cpu() {
    local _
    for _ in {1..30}; do
        (($(vmstat 2 2 | awk 'END { print $15 }') < 20)) || return 0
    done
    say "the cores are still busy"
}

no_rollout_services() {
    local services
    services=$(kube get services -l part=rollout -o name) && [[ -z $services ]]
}

# measure_rollouts WHAT: both Services lead to the same Pod, so each rollout measures both.
measure_rollouts() {
    local i former with_local with_cluster
    for ((i = 1; i <= ROLLOUTS; i++)); do
        await_idle_cpu
        former=$(holders "$ROLLOUT_LOCAL_IP")
        watch_web "$ROLLOUT_LOCAL_IP" local-client
        watch_web "$ROLLOUT_CLUSTER_IP" cluster-client
        logged rollout kube rollout restart deployment/rolling
        logged rollout kube rollout status deployment/rolling --timeout=90s
        wait_until 30 "the address follows the Pod away from $former" follows_rollout "$former"
        wait_until 30 "the Cluster Service answers" client_asks "$ROLLOUT_CLUSTER_IP"
        sleep 2
        with_local=$(watched_web local-client)
        with_cluster=$(watched_web cluster-client)
        say "$1: $with_local ms without an answer with Local, $with_cluster ms with Cluster"
        promise "$1: the outage with Local beyond that with Cluster" "$((with_local - with_cluster))" "$PROMISED_LOCAL_EXTRA"
        ((with_local <= LONGEST_OUTAGE)) || die "that is longer than $LONGEST_OUTAGE ms"
    done
}

# follows_rollout FORMER-HOLDER
follows_rollout() {
    [[ $(holders "$ROLLOUT_LOCAL_IP") != "$1" ]] && client_asks "$ROLLOUT_LOCAL_IP"
}
