{{/* Init containers of the agent's Pod. BIRD is a sidecar, so it runs until the agent has handed its virtual IPs over. */}}
{{- define "quorum-vip.birdContainers" -}}
- name: bird-config
  image: {{ include "quorum-vip.image" . }}
  imagePullPolicy: {{ .Values.image.pullPolicy }}
  args:
    - manifest
    - bird
    - --output=/run/bird/bird.conf
    - --local-as={{ int64 .Values.bgp.localAs }}
    - --peer-as={{ int64 .Values.bgp.peerAs }}
    {{- range .Values.bgp.peers }}
    - {{ printf "--peer=%s" . | quote }}
    {{- end }}
    {{- with .Values.bgp.holdTime }}
    - --hold-time={{ . }}
    {{- end }}
    {{- with .Values.bgp.keepaliveTime }}
    - --keepalive-time={{ . }}
    {{- end }}
    {{- with .Values.bgp.peerPort }}
    - --peer-port={{ int . }}
    {{- end }}
    {{- with .Values.bgp.localPort }}
    - --local-port={{ int . }}
    {{- end }}
    {{- if not .Values.agent.ipv6 }}
    - --router-id=$(HOST_IP)
    {{- end }}
    {{- if .Values.bgp.passwordSecret }}
    - --password-file=/etc/bgp/password
    {{- end }}
    {{- if .Values.bgp.bfd }}
    - --bfd
    {{- end }}
  env:
    - name: HOST_IP
      valueFrom:
        fieldRef:
          apiVersion: v1
          fieldPath: status.hostIP
  securityContext:
    {{- include "quorum-vip.birdSecurityContext" . | nindent 4 }}
  resources:
    {{- toYaml .Values.agent.resources | nindent 4 }}
  volumeMounts:
    - name: bird
      mountPath: /run/bird
    {{- if .Values.bgp.passwordSecret }}
    - name: bgp-password
      mountPath: /etc/bgp
      readOnly: true
    {{- end }}
- name: bird
  image: {{ include "quorum-vip.imageOf" (dict "root" . "image" .Values.bgp.image) }}
  imagePullPolicy: {{ .Values.image.pullPolicy }}
  restartPolicy: Always
  args: [-c, /run/bird/bird.conf]
  securityContext:
    {{- include "quorum-vip.birdSecurityContext" . | nindent 4 }}
  resources:
    {{- toYaml .Values.bgp.resources | nindent 4 }}
  volumeMounts:
    - name: bird
      mountPath: /run/bird
{{- end -}}

{{/* Only root gets a container's capabilities without file capabilities. The agent's binary does not start without the first two. */}}
{{- define "quorum-vip.birdSecurityContext" -}}
runAsNonRoot: false
runAsUser: 0
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
  add: [NET_ADMIN, NET_RAW, NET_BIND_SERVICE]
{{- end -}}

{{- define "quorum-vip.birdVolumes" -}}
- name: bird
  emptyDir:
    medium: Memory
    sizeLimit: 1Mi
{{- with .Values.bgp.passwordSecret }}
- name: bgp-password
  secret:
    secretName: {{ . }}
    defaultMode: 0440
    items:
      - key: password
        path: password
{{- end }}
{{- end -}}
