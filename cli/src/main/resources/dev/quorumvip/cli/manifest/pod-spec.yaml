hostNetwork: true
# It resolves no names, and starts before any name server does.
dnsPolicy: Default
automountServiceAccountToken: false
enableServiceLinks: false
priorityClassName: system-node-critical
terminationGracePeriodSeconds: 45
${all}# The label's value is empty with kubeadm, and "true" with k3s and RKE2.
${all}affinity:
${all}  nodeAffinity:
${all}    requiredDuringSchedulingIgnoredDuringExecution:
${all}      nodeSelectorTerms:
${all}        - matchExpressions:
${all}            - {key: node-role.kubernetes.io/control-plane, operator: Exists}
${all}tolerations:
${all}  - operator: Exists
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  ${all}# So that the agent can read its Secrets.
  ${all}fsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
initContainers:
  ${init-container}
containers:
  - name: agent
    image: ${image}
    imagePullPolicy: IfNotPresent
    args: [start, --config, ${config-dir}/quorumvip.yaml]
    env:
      ${all}- name: HOST_IP
      ${all}  valueFrom: {fieldRef: {fieldPath: status.hostIP}}
      # The member has the node's name, by which the operator knows it.
      - name: QUORUMVIP_NODE_NAME
        valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
      # The image sets this variable, which wins over the configuration file.
      - {name: QUORUMVIP_DATA_DIR, value: ${data-dir}}
      ${all}- {name: QUORUMVIP_BIND_CLUSTER, value: "${bind-cluster}"}
      ${all}- {name: QUORUMVIP_BIND_HTTP, value: "${bind-http}"}
      # For the commands that are run in this container.
      - {name: QUORUMVIP_HTTP, value: "${bind-http}"}
      ${tls}- {name: QUORUMVIP_TLS_CERT_FILE, value: "${config-dir}/tls/tls.crt"}
      ${tls}- {name: QUORUMVIP_TLS_KEY_FILE, value: "${config-dir}/tls/tls.key"}
      ${tls}- {name: QUORUMVIP_TLS_CA_FILE, value: "${config-dir}/tls/ca.crt"}
    ports:
      - {name: cluster, containerPort: 8800, hostPort: 8800, protocol: TCP}
      - {name: lease, containerPort: 8800, hostPort: 8800, protocol: UDP}
      - {name: rest, containerPort: 9900, hostPort: 9900, protocol: TCP}
    startupProbe:
      httpGet: {path: /livez, port: rest, ${probe}}
      periodSeconds: 2
      failureThreshold: 60
    livenessProbe:
      httpGet: {path: /livez, port: rest, ${probe}}
      periodSeconds: 10
      timeoutSeconds: 5
      failureThreshold: 6
    readinessProbe:
      httpGet: {path: /readyz, port: rest, ${probe}}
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
      - {name: data, mountPath: ${data-dir}}
      ${one}- {name: config, mountPath: ${config-dir}, readOnly: true}
      ${kubeadm}- {name: config, mountPath: ${config-dir}, readOnly: true}
      ${all}- {name: config, mountPath: ${config-dir}/quorumvip.yaml, subPath: quorumvip.yaml, readOnly: true}
      ${all}- {name: cluster-secret, mountPath: ${config-dir}/cluster, readOnly: true}
      ${all}${tls}- {name: tls, mountPath: ${config-dir}/tls, readOnly: true}
      # For programs that the agent runs.
      - {name: tmp, mountPath: /tmp}
  ${membership-container}
volumes:
  - name: data
    hostPath: {path: ${data-dir}, type: DirectoryOrCreate}
  - name: config
    ${one}# Must exist, with cluster.secret readable by user 65532.
    ${one}hostPath: {path: ${config-dir}, type: Directory}
    ${kubeadm}hostPath: {path: ${config-dir}, type: DirectoryOrCreate}
    ${all}configMap: {name: quorum-vip-control-plane}
  ${kubeadm}- name: kubernetes
  ${kubeadm}  hostPath: {path: /etc/kubernetes, type: Directory}
  - {name: certificates, hostPath: {path: ${certificates-dir}, type: Directory}}
  ${all}- name: cluster-secret
  ${all}  secret: {secretName: quorum-vip-control-plane-secret, defaultMode: 288, items: [{key: secret, path: secret}]}
  - name: tmp
    emptyDir: {sizeLimit: 64Mi}
  ${all}${tls}- name: tls
  ${all}${tls}  secret: {secretName: quorum-vip-control-plane-tls, defaultMode: 288}
