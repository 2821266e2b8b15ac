apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "quorum-vip.fullname" . }}-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "quorum-vip.labels" (dict "root" . "component" "operator") | nindent 4 }}
spec:
  replicas: {{ .Values.operator.replicas }}
  {{- if .Values.operator.hostNetwork }}
  # On a node's own network a new Pod has its port only when the old one has gone.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
  {{- end }}
  selector:
    matchLabels:
      {{- include "quorum-vip.selectorLabels" (dict "root" . "component" "operator") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "quorum-vip.labels" (dict "root" . "component" "operator") | nindent 8 }}
        {{- with .Values.operator.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.operator.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "quorum-vip.operatorServiceAccount" . }}
      automountServiceAccountToken: true
      enableServiceLinks: false
      {{- if .Values.operator.hostNetwork }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      priorityClassName: {{ .Values.operator.priorityClassName }}
      terminationGracePeriodSeconds: 20
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.operator.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with include "quorum-vip.operatorTolerations" . }}
      tolerations:
        {{- . | nindent 8 }}
      {{- end }}
      affinity:
        {{- if .Values.operator.affinity }}
        {{- toYaml .Values.operator.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "quorum-vip.selectorLabels" (dict "root" . "component" "operator") | nindent 20 }}
        {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: {{ include "quorum-vip.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [/opt/quorumvip/bin/quorumvip-operator]
          env:
            - name: QUORUMVIP_OPERATOR_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: QUORUMVIP_OPERATOR_IDENTITY
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: QUORUMVIP_OPERATOR_AGENT_SELECTOR
              value: "app.kubernetes.io/name={{ include "quorum-vip.name" . }},app.kubernetes.io/component=agent"
            - name: QUORUMVIP_OPERATOR_TLS_CERT_FILE
              value: /etc/quorumvip/tls/tls.crt
            - name: QUORUMVIP_OPERATOR_TLS_KEY_FILE
              value: /etc/quorumvip/tls/tls.key
            - name: QUORUMVIP_OPERATOR_TLS_CA_FILE
              value: /etc/quorumvip/tls/ca.crt
            {{- with .Values.services }}
            - name: QUORUMVIP_OPERATOR_SERVICES_WITHOUT_CLASS
              value: {{ .withoutClass | quote }}
            - name: QUORUMVIP_OPERATOR_HONOUR_EXCLUDE_LABEL
              value: {{ .honourExcludeLabel | quote }}
            - name: QUORUMVIP_OPERATOR_SERVICE_PORTS_ONLY
              value: {{ .portsOnly | quote }}
            {{- with .egressExcept }}
            - name: QUORUMVIP_OPERATOR_EGRESS_EXCEPT
              value: {{ join "," . | quote }}
            {{- end }}
            {{- end }}
            {{- if not .Values.clusterSecret.existingSecret }}
            - name: QUORUMVIP_OPERATOR_MAKE_CLUSTER_SECRET
              value: {{ include "quorum-vip.clusterSecret" . }}
            {{- end }}
            {{- if eq .Values.tls.mode "helm" }}
            - name: QUORUMVIP_OPERATOR_MAKE_AGENT_TLS
              value: {{ include "quorum-vip.agentTls" . }}
            - name: QUORUMVIP_OPERATOR_MAKE_OPERATOR_TLS
              value: {{ include "quorum-vip.operatorTls" . }}
            - name: QUORUMVIP_OPERATOR_TLS_VALIDITY_DAYS
              value: {{ .Values.tls.helm.validityDays | quote }}
            {{- end }}
            - name: QUORUMVIP_OPERATOR_HTTP_PORT
              value: {{ .Values.operator.httpPort | quote }}
            - name: QUORUMVIP_OPERATOR_LEADER_ELECTION
              value: "true"
            - name: QUORUMVIP_OPERATOR_FOUNDERS
              value: {{ .Values.operator.founders | quote }}
            - name: QUORUMVIP_OPERATOR_ZONE_LABEL
              value: {{ .Values.agent.zoneLabel | quote }}
            {{- if .Values.operator.moveControlPlane }}
            - name: QUORUMVIP_OPERATOR_MOVE_CONTROL_PLANE
              value: "true"
            {{- end }}
            - name: QUORUMVIP_OPERATOR_AGENT_HTTP_PORT
              value: {{ .Values.agent.restPort | quote }}
            - name: QUORUMVIP_OPERATOR_LOG_FORMAT
              value: {{ .Values.operator.logFormat }}
            - name: QUORUMVIP_OPERATOR_LOG_LEVEL
              value: {{ .Values.operator.logLevel }}
            {{- with .Values.operator.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: http
              containerPort: {{ .Values.operator.httpPort }}
              protocol: TCP
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 2
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          resources:
            {{- toYaml .Values.operator.resources | nindent 12 }}
          volumeMounts:
            - name: tls
              mountPath: /etc/quorumvip/tls
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tls
          secret:
            secretName: {{ include "quorum-vip.operatorTls" . }}
            defaultMode: 0440
            {{- if eq .Values.tls.mode "helm" }}
            # Its first replica makes it.
            optional: true
            {{- end }}
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
