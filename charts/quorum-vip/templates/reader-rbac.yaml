# Bind this role with a ClusterRoleBinding. It is not aggregated to `view`, because health checks may contain credentials.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "quorum-vip.fullname" . }}-reader
  labels:
    {{- include "quorum-vip.labels" (dict "root" . "component" "reader") | nindent 4 }}
rules:
  - apiGroups: [quorumvip.io]
    resources: [virtualips, virtualippools]
    verbs: [get, list, watch]
