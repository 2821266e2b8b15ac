# Finds this machine's address, and derives the agents' secret and certificates from kubeadm's pki/sa.key.
- name: prepare
  image: ${image}
  imagePullPolicy: IfNotPresent
  command: [/opt/quorumvip/bin/quorumvip-operator, prepare, --data-dir, ${data-dir}, --run-dir, ${config-dir}]
  env:
    - name: AGENT_CONFIG
      value: |
        ${config}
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
    - {name: data, mountPath: ${data-dir}}
    - {name: config, mountPath: ${config-dir}}
    - {name: kubernetes, mountPath: /etc/kubernetes, readOnly: true}
    - {name: certificates, mountPath: ${certificates-dir}, readOnly: true}
