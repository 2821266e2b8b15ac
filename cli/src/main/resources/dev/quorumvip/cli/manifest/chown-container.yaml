# The kubelet makes the directory for root.
- name: data-directory
  image: ${image}
  imagePullPolicy: IfNotPresent
  command: [/usr/bin/chown, "65532:65532", ${data-dir}]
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
      mountPath: ${data-dir}
