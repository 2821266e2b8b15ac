# shellcheck shell=bash
# Web servers for the test cluster: a Pod on each node, and one server on the client machine. They reply with their machine's name
# and the client's address. Sourced by bin/test-cluster.

start_web_servers() {
    local tree=$RUN/web
    [[ ! -d $tree ]] || return 0
    mkdir -p "$tree/bin" "$tree/www/cgi-bin"
    cp "$ROOTFS/usr/bin/busybox" "$tree/bin/"
    ln -s busybox "$tree/bin/sh"
    cat > "$tree/www/cgi-bin/index.cgi" << 'PROGRAM'
#!/bin/sh
printf 'Content-Type: text/plain\n\n%s %s\n' "$MACHINE" "$REMOTE_ADDR"
PROGRAM
    chmod 755 "$tree/www/cgi-bin/index.cgi"
    # For frequent requests. A file costs less CPU time than the program.
    install -m 644 /dev/null "$tree/www/alive"
    start web-elsewhere ip netns exec "$CLIENT" env MACHINE=elsewhere "$tree/bin/busybox" httpd -f -p 0.0.0.0:80 -h "$tree/www"
    make_image "$tree" localhost/web:1 '"User":"65534:65534","Entrypoint":["/bin/busybox","httpd","-f","-p","0.0.0.0:8080","-h","/www"]'
    load_image "$RUN/web.tar"
    kube apply -f - > /dev/null << YAML
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, open: "yes"}}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 0
      containers:
        - {name: web, image: localhost/web:1, env: [{name: MACHINE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]}
YAML
    kube rollout status daemonset/web --timeout=60s > "$RUN/log/rollout.log" || die "the Pods do not start: see $RUN/log/rollout.log"
}

# offer SERVICE IP: creates a Service with that address for the web Pods that have the label 'open'.
offer() {
    kube apply -f - > /dev/null << YAML
apiVersion: v1
kind: Service
metadata: {name: $1, labels: {quorumvip.io/egress: "true"}, annotations: {quorumvip.io/addresses: $2}}
spec:
  type: LoadBalancer
  loadBalancerClass: quorumvip.io/vip
  selector: {app: web, open: "yes"}
  ports: [{port: 80, targetPort: 8080}]
YAML
}

# web_on NODE: prints the name of the web Pod on that node.
web_on() {
    kube get pods -l app=web --field-selector "spec.nodeName=$1" -o name
}

# node_asks NODE IP
node_asks() {
    on_node "$1" busybox wget -q -T 2 -O - "http://$2/"
}

# pod_asks NODE IP: sends a request from the web Pod on that node.
pod_asks() {
    kube exec "$(web_on "$1")" -- /bin/busybox wget -q -T 2 -O - "http://$2/"
}

# client_asks IP: sends twenty requests, and fails if any gets no answer.
client_asks() {
    ip netns exec "$CLIENT" curl --silent --fail --fail-early --max-time 2 "http://$1/?[1-20]"
}

# hears_from IP:PORT: succeeds if the client gets any HTTP response.
hears_from() {
    ip netns exec "$CLIENT" curl --silent --output /dev/null --max-time 1 "http://$1/"
}

# hears_nothing_from IP:PORT: succeeds only on a timeout, not on a refused connection.
hears_nothing_from() {
    local status=0
    hears_from "$1" || status=$?
    # CURLE_OPERATION_TIMEDOUT
    ((status == 28))
}

# watch_web IP [NAME]: starts recording the time of each response, in microseconds. A lost connection attempt costs 50 ms, and a request to
# a node that then dies costs 150 ms. Shorter timeouts would count a busy machine's responses as lost.
watch_web() {
    local name=${2:-customer}
    # One curl sends all requests. A process for each would take a third of a core from the cluster.
    # shellcheck disable=SC2016
    start "$name" ip netns exec "$CLIENT" bash -c 'exec curl --silent --fail --output /dev/null --rate 50/s --header "Connection: close" \
        --connect-timeout 0.05 --max-time 0.15 --write-out "%{stderr}%{exitcode}\n" "$0" \
        2> >(while read -r code; do [[ $code != 0 ]] || echo "${EPOCHREALTIME//[.,]/}"; done)' "http://$1/alive?[1-1000000]"
    wait_until 10 "$1 answers the client" test -s "$RUN/log/$name.log"
}

# watched_web [NAME]: stops the recording, and prints the longest gap between two responses, in milliseconds.
watched_web() {
    local name=${1:-customer}
    stop "$name"
    awk 'last && $1 - last > longest { longest = $1 - last } { last = $1 } END { printf "%d\n", longest / 1000 }' "$RUN/log/$name.log"
}
