apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ include "quorum-vip.fullname" . }}-agent
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorum-vip.labels" (dict "root" . "component" "agent") | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "quorum-vip.selectorLabels" (dict "root" . "component" "agent") | nindent 6 }}
  minReadySeconds: {{ .Values.agent.minReadySeconds }}
  updateStrategy:
    {{- if include "quorum-vip.upgradeMovesVotes" . }}
    type: OnDelete
    {{- else }}
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: {{ .Values.agent.maxUnavailable }}
    {{- end }}
  template:
    metadata:
      labels:
        {{- include "quorum-vip.labels" (dict "root" . "component" "agent") | nindent 8 }}
        {{- with .Values.agent.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        kubectl.kubernetes.io/default-container: agent
        {{- with .Values.agent.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      # It binds addresses to the node's interfaces.
      hostNetwork: true
      {{- if .Values.agent.hostPID }}
      hostPID: true
      {{- end }}
      dnsPolicy: ClusterFirstWithHostNet
      serviceAccountName: {{ include "quorum-vip.fullname" . }}-agent
      # The init container reads two objects. The agent's token is for health checks of the API server.
      automountServiceAccountToken: false
      enableServiceLinks: false
      priorityClassName: {{ .Values.agent.priorityClassName }}
      terminationGracePeriodSeconds: {{ .Values.agent.terminationGracePeriodSeconds }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.agent.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.agent.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      affinity:
        {{- include "quorum-vip.agentAffinity" . | nindent 8 }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        # So that the agent can read its Secrets.
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
        {{- with .Values.agent.seLinuxOptions }}
        seLinuxOptions:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      initContainers:
        # Sets aside the data of another Kubernetes cluster, and makes the agent the directory's owner.
        - name: data-directory
          image: {{ include "quorum-vip.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [/opt/quorumvip/bin/quorumvip-operator, prepare-data, --data-dir, /var/lib/quorumvip, --namespace, {{ .Release.Namespace | quote }}]
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            runAsNonRoot: false
            runAsUser: 0
            runAsGroup: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
              add: [CHOWN, DAC_OVERRIDE]
          resources:
            {{- toYaml .Values.agent.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/quorumvip
            - name: api-access
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
        {{- if .Values.bgp.peers }}
        {{- include "quorum-vip.birdContainers" . | nindent 8 }}
        {{- end }}
      containers:
        - name: agent
          image: {{ include "quorum-vip.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [start]
          # The operator shows the last line in the status of each VirtualIP that the failure affects.
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - name: HOST_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.hostIP
            - name: QUORUMVIP_NODE_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: spec.nodeName
            - name: QUORUMVIP_DATA_DIR
              value: /var/lib/quorumvip
            - name: QUORUMVIP_BIND_CLUSTER
              value: "{{ include "quorum-vip.hostIp" . }}:{{ .Values.agent.clusterPort }}"
            - name: QUORUMVIP_BIND_HTTP
              value: "{{ include "quorum-vip.hostIp" . }}:{{ .Values.agent.restPort }}"
            # For the commands that are run in this container.
            - name: QUORUMVIP_HTTP
              value: "{{ include "quorum-vip.hostIp" . }}:{{ .Values.agent.restPort }}"
            - name: QUORUMVIP_IFACE
              value: {{ .Values.agent.interface | quote }}
            # The operator says who founds the cluster and who joins it.
            - name: QUORUMVIP_AWAIT_FOUNDING
              value: "true"
            {{- with .Values.agent.downgradeWindow }}
            - name: QUORUMVIP_DOWNGRADE_WINDOW
              value: {{ . | quote }}
            {{- end }}
            - name: QUORUMVIP_MAX_VOTERS
              value: {{ .Values.agent.maxVoters | quote }}
            {{- if .Values.agent.drainOnStop }}
            - name: QUORUMVIP_DRAIN_ON_STOP
              value: "true"
            {{- end }}
            - name: QUORUMVIP_ZONE_LABEL
              value: {{ .Values.agent.zoneLabel | quote }}
            - name: QUORUMVIP_FAILOVER_PROFILE
              value: {{ .Values.agent.failoverProfile }}
            - name: QUORUMVIP_KERNEL_FENCE
              value: {{ .Values.agent.kernelFence | quote }}
            - name: QUORUMVIP_ALLOW_EXEC_CHECKS
              value: {{ .Values.agent.allowExecChecks | quote }}
            - name: QUORUMVIP_CLUSTER_SECRET_FILE
              value: /etc/quorumvip/cluster/secret
            - name: QUORUMVIP_TLS_CERT_FILE
              value: /etc/quorumvip/tls/tls.crt
            - name: QUORUMVIP_TLS_KEY_FILE
              value: /etc/quorumvip/tls/tls.key
            - name: QUORUMVIP_TLS_CA_FILE
              value: /etc/quorumvip/tls/ca.crt
            - name: QUORUMVIP_LOG_FORMAT
              value: {{ .Values.agent.logFormat }}
            - name: QUORUMVIP_LOG_LEVEL
              value: {{ .Values.agent.logLevel }}
            {{- with without (list (int .Values.bgp.peerPort) (int .Values.bgp.localPort)) 0 | uniq }}
            - name: QUORUMVIP_BGP_PORTS
              value: {{ join "," . | quote }}
            {{- end }}
            {{- with .Values.bgp.peers }}
            - name: QUORUMVIP_BGP_PEERS
              value: {{ join "," . | quote }}
            {{- end }}
            {{- with .Values.agent.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          lifecycle:
            preStop:
              # API server, controllers and kubelet are busy when a Pod has just been deleted. A second later a handover has the
              # processors to itself.
              sleep:
                seconds: 1
          ports:
            - name: cluster
              containerPort: {{ .Values.agent.clusterPort }}
              hostPort: {{ .Values.agent.clusterPort }}
              protocol: TCP
            - name: lease
              containerPort: {{ .Values.agent.clusterPort }}
              hostPort: {{ .Values.agent.clusterPort }}
              protocol: UDP
            - name: rest
              containerPort: {{ .Values.agent.restPort }}
              hostPort: {{ .Values.agent.restPort }}
              protocol: TCP
          startupProbe:
            httpGet:
              path: /livez
              port: rest
              scheme: HTTPS
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: rest
              scheme: HTTPS
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: rest
              scheme: HTTPS
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          securityContext:
            readOnlyRootFilesystem: true
            # A process that is not root gains its two capabilities by executing a file that has them, which this would forbid.
            allowPrivilegeEscalation: true
            capabilities:
              drop: [ALL]
              add: [NET_ADMIN, NET_RAW]
          resources:
            {{- toYaml .Values.agent.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/quorumvip
            - name: health-check
              mountPath: /var/run/secrets/quorumvip.io/api-server
              readOnly: true
            - name: cluster-secret
              mountPath: /etc/quorumvip/cluster
              readOnly: true
            - name: tls
              mountPath: /etc/quorumvip/tls
              readOnly: true
            # For programs that the agent runs.
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: data
          hostPath:
            path: {{ .Values.agent.dataDirectory }}
            type: DirectoryOrCreate
        - name: api-access
          projected:
            sources:
              - serviceAccountToken:
                  path: token
                  expirationSeconds: 3600
              - configMap:
                  name: kube-root-ca.crt
        - name: health-check
          projected:
            sources:
              # Valid for a year, because a kubelet may need the virtual IP to renew it. It ends with the Pod.
              - serviceAccountToken:
                  path: token
                  expirationSeconds: 31536000
        - name: cluster-secret
          secret:
            secretName: {{ include "quorum-vip.clusterSecret" . }}
            defaultMode: 0440
            items:
              - key: secret
                path: secret
        - name: tls
          secret:
            secretName: {{ include "quorum-vip.agentTls" . }}
            defaultMode: 0440
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        {{- if .Values.bgp.peers }}
        {{- include "quorum-vip.birdVolumes" . | nindent 8 }}
        {{- end }}
