data-dir: /var/lib/quorumvip
bind-cluster: 192.0.2.11:8800
bind-http: 192.0.2.11:9900
iface: eth0
initial-peers:
- 192.0.2.11:8800
- 192.0.2.12:8800
- 192.0.2.13:8800
cluster-secret-file: /etc/quorumvip/cluster.secret
vips:
  control-plane:
    addresses:
    - 192.0.2.5/24
    healthChecks:
    - name: listening
      listening:
        port: 6443
    - name: apiserver
      http:
        port: 6443
        scheme: https
        path: /readyz
        statuses:
        - 200-299
        - "401"
        tls:
          skipVerify: true
      interval: 500ms
      timeout: 500ms
      failures: 2
    ifNoneHealthy: stay
---
apiVersion: v1
kind: Pod
metadata:
  name: quorum-vip-agent
  namespace: kube-system
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/component: agent
    app.kubernetes.io/instance: control-plane
  annotations:
    kubectl.kubernetes.io/default-container: agent
spec:
  hostNetwork: true
  dnsPolicy: Default
  automountServiceAccountToken: false
  enableServiceLinks: false
  priorityClassName: system-node-critical
  terminationGracePeriodSeconds: 45
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    seccompProfile:
      type: RuntimeDefault
  initContainers:
    - name: data-directory
      image: example.org/quorum-vip:1
      imagePullPolicy: IfNotPresent
      command: [/usr/bin/chown, "65532:65532", /var/lib/quorumvip]
      securityContext:
        runAsNonRoot: false
        runAsUser: 0
        runAsGroup: 0
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
          add: [CHOWN]
      resources:
        requests: {cpu: 10m, memory: 16Mi}
        limits: {memory: 64Mi}
      volumeMounts:
        - name: data
          mountPath: /var/lib/quorumvip
  containers:
    - name: agent
      image: example.org/quorum-vip:1
      imagePullPolicy: IfNotPresent
      args: [start, --config, /etc/quorumvip/quorumvip.yaml]
      env:
        - name: QUORUMVIP_NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        - {name: QUORUMVIP_DATA_DIR, value: /var/lib/quorumvip}
        - {name: QUORUMVIP_HTTP, value: "192.0.2.11:9900"}
        - {name: QUORUMVIP_TLS_CERT_FILE, value: "/etc/quorumvip/tls/tls.crt"}
        - {name: QUORUMVIP_TLS_KEY_FILE, value: "/etc/quorumvip/tls/tls.key"}
        - {name: QUORUMVIP_TLS_CA_FILE, value: "/etc/quorumvip/tls/ca.crt"}
      ports:
        - {name: cluster, containerPort: 8800, hostPort: 8800, protocol: TCP}
        - {name: lease, containerPort: 8800, hostPort: 8800, protocol: UDP}
        - {name: rest, containerPort: 9900, hostPort: 9900, protocol: TCP}
      startupProbe:
        httpGet: {path: /livez, port: rest, scheme: HTTPS}
        periodSeconds: 2
        failureThreshold: 60
      livenessProbe:
        httpGet: {path: /livez, port: rest, scheme: HTTPS}
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 6
      readinessProbe:
        httpGet: {path: /readyz, port: rest, scheme: HTTPS}
        periodSeconds: 2
        timeoutSeconds: 2
        failureThreshold: 3
      securityContext:
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: true
        capabilities:
          drop: [ALL]
          add: [NET_ADMIN, NET_RAW]
      resources:
        requests: {cpu: 250m, memory: 160Mi}
        limits: {memory: 256Mi}
      volumeMounts:
        - {name: data, mountPath: /var/lib/quorumvip}
        - {name: config, mountPath: /etc/quorumvip, readOnly: true}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - name: data
      hostPath: {path: /var/lib/quorumvip, type: DirectoryOrCreate}
    - name: config
      hostPath: {path: /etc/quorumvip, type: Directory}
    - name: tmp
      emptyDir: {sizeLimit: 64Mi}
