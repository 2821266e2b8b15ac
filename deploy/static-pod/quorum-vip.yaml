# /etc/kubernetes/manifests/quorum-vip.yaml: the agent as a static Pod, which the kubelet runs
apiVersion: v1
kind: Pod
metadata:
  name: quorum-vip-agent
  # The operator looks for agents here as well as in its own namespace.
  namespace: kube-system
  labels:
    app.kubernetes.io/name: quorum-vip
    app.kubernetes.io/component: agent
    app.kubernetes.io/instance: control-plane
  annotations:
    kubectl.kubernetes.io/default-container: agent
spec:
  hostNetwork: true
  # It resolves no names, and starts before any name server does.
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
    # Finds this machine's address, and derives the agents' secret and certificates from kubeadm's pki/sa.key.
    - name: prepare
      image: ghcr.io/quorum-vip/quorum-vip:0.6.0
      imagePullPolicy: IfNotPresent
      command: [/opt/quorumvip/bin/quorumvip-operator, prepare, --data-dir, /var/lib/quorumvip, --run-dir, /run/quorumvip-control-plane]
      env:
        - name: AGENT_CONFIG
          value: |
            data-dir: /var/lib/quorumvip
            bind-http: 0.0.0.0:9900
            iface: auto
            await-founding: true
            labels:
            - quorumvip.io/control-plane=true
            max-voters: 7
            cluster-secret-file: /run/quorumvip-control-plane/cluster.secret
            vips:
              control-plane:
                addresses:
                - 192.0.2.5/24
                nodeSelector:
                  quorumvip.io/control-plane: "true"
                healthChecks:
                - name: listening
                  listening:
                    port: 6443
                - name: apiserver
                  http:
                    port: 6443
                    scheme: https
                    path: /readyz
                    tls:
                      skipVerify: true
                  interval: 500ms
                  timeout: 500ms
                  failures: 2
                ifNoneHealthy: stay
      securityContext:
        runAsNonRoot: false
        runAsUser: 0
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
          add: [CHOWN, DAC_OVERRIDE]
      resources:
        requests: {cpu: 250m, memory: 128Mi}
        limits: {memory: 256Mi}
      volumeMounts:
        - {name: data, mountPath: /var/lib/quorumvip}
        - {name: config, mountPath: /run/quorumvip-control-plane}
        - {name: kubernetes, mountPath: /etc/kubernetes, readOnly: true}
  containers:
    - name: agent
      image: ghcr.io/quorum-vip/quorum-vip:0.6.0
      imagePullPolicy: IfNotPresent
      args: [start, --config, /run/quorumvip-control-plane/quorumvip.yaml]
      env:
        # The member has the node's name, by which the operator knows it.
        - name: QUORUMVIP_NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        # The image sets this variable, which wins over the configuration file.
        - {name: QUORUMVIP_DATA_DIR, value: /var/lib/quorumvip}
        # For the commands that are run in this container.
        - {name: QUORUMVIP_HTTP, value: "127.0.0.1:9900"}
        - {name: QUORUMVIP_TLS_CERT_FILE, value: "/run/quorumvip-control-plane/tls/tls.crt"}
        - {name: QUORUMVIP_TLS_KEY_FILE, value: "/run/quorumvip-control-plane/tls/tls.key"}
        - {name: QUORUMVIP_TLS_CA_FILE, value: "/run/quorumvip-control-plane/tls/ca.crt"}
      ports:
        - {name: cluster, containerPort: 8800, hostPort: 8800, protocol: TCP}
        - {name: lease, containerPort: 8800, hostPort: 8800, protocol: UDP}
        - {name: rest, containerPort: 9900, hostPort: 9900, protocol: TCP}
      startupProbe:
        httpGet: {path: /livez, port: rest, scheme: HTTPS, host: 127.0.0.1}
        periodSeconds: 2
        failureThreshold: 60
      livenessProbe:
        httpGet: {path: /livez, port: rest, scheme: HTTPS, host: 127.0.0.1}
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 6
      readinessProbe:
        httpGet: {path: /readyz, port: rest, scheme: HTTPS, host: 127.0.0.1}
        periodSeconds: 2
        timeoutSeconds: 2
        failureThreshold: 3
      securityContext:
        readOnlyRootFilesystem: true
        # The agent is not root, and gains its two capabilities by executing a file that has them.
        allowPrivilegeEscalation: true
        capabilities:
          drop: [ALL]
          add: [NET_ADMIN, NET_RAW]
      resources:
        requests: {cpu: 250m, memory: 160Mi}
        limits: {memory: 256Mi}
      volumeMounts:
        - {name: data, mountPath: /var/lib/quorumvip}
        - {name: config, mountPath: /run/quorumvip-control-plane, readOnly: true}
        # For programs that the agent runs.
        - {name: tmp, mountPath: /tmp}
    # Founds or joins the cluster, removes the members of deleted Nodes, and renews credentials. Serving and failover do not need it.
    - name: membership
      image: ghcr.io/quorum-vip/quorum-vip:0.6.0
      imagePullPolicy: IfNotPresent
      command: [/opt/quorumvip/bin/quorumvip-operator, membership, --data-dir, /var/lib/quorumvip, --run-dir, /run/quorumvip-control-plane]
      env:
        # This container is nearly always idle. These settings save a quarter of its memory.
        - {name: MALLOC_ARENA_MAX, value: "1"}
        - {name: _JAVA_OPTIONS, value: "-Xms8m -Xmn2m -XX:SoftRefLRUPolicyMSPerMB=0 -XX:CompileThresholdScaling=6"}
      securityContext:
        runAsNonRoot: false
        runAsUser: 0
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
          add: [CHOWN, DAC_OVERRIDE]
      resources:
        requests: {cpu: 50m, memory: 128Mi}
        limits: {memory: 256Mi}
      volumeMounts:
        - {name: data, mountPath: /var/lib/quorumvip}
        - {name: config, mountPath: /run/quorumvip-control-plane}
        - {name: kubernetes, mountPath: /etc/kubernetes, readOnly: true}
  volumes:
    - name: data
      hostPath: {path: /var/lib/quorumvip, type: DirectoryOrCreate}
    - name: config
      hostPath: {path: /run/quorumvip-control-plane, type: DirectoryOrCreate}
    - name: kubernetes
      hostPath: {path: /etc/kubernetes, type: Directory}
    - name: tmp
      emptyDir: {sizeLimit: 64Mi}
