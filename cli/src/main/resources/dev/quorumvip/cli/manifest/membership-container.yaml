# Founds or joins the cluster, removes the members of deleted Nodes, and renews credentials. Serving and failover do not need it.
- name: membership
  image: ${image}
  imagePullPolicy: IfNotPresent
  command: [/opt/quorumvip/bin/quorumvip-operator, membership, --data-dir, ${data-dir}, --run-dir, ${config-dir}]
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
    - {name: data, mountPath: ${data-dir}}
    - {name: config, mountPath: ${config-dir}}
    - {name: kubernetes, mountPath: /etc/kubernetes, readOnly: true}
    - {name: certificates, mountPath: ${certificates-dir}, readOnly: true}
