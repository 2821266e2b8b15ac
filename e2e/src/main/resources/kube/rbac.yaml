# The rights of the agents' init container.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: quorum-vip-agent}
rules:
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [kube-system]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: quorum-vip-agent}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorum-vip-agent}
subjects: [{kind: ServiceAccount, name: quorum-vip-agent, namespace: quorum-vip}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: quorum-vip-agent, namespace: quorum-vip}
rules:
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [quorum-vip-cluster]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: quorum-vip-agent, namespace: quorum-vip}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorum-vip-agent}
subjects: [{kind: ServiceAccount, name: quorum-vip-agent, namespace: quorum-vip}]
---
# The operator's rights, all of them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: quorum-vip-operator}
rules:
- apiGroups: [quorumvip.io]
  resources: [virtualips]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [quorumvip.io]
  resources: [virtualippools]
  verbs: [list, watch]
- apiGroups: [quorumvip.io]
  resources: [virtualippools/status]
  verbs: [update]
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch, patch]
- apiGroups: [""]
  resources: [services/status]
  verbs: [patch]
- {apiGroups: [""], resources: [namespaces], verbs: [list, watch]}
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create]
- apiGroups: [""]
  resources: [nodes]
  verbs: [list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: quorum-vip-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorum-vip-operator}
subjects: [{kind: ServiceAccount, name: quorum-vip-operator, namespace: quorum-vip}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: quorum-vip-operator-status-quorum-vip}
rules:
- apiGroups: [quorumvip.io]
  resources: [virtualips/status]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: quorum-vip-operator-status-quorum-vip}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorum-vip-operator-status-quorum-vip}
subjects: [{kind: ServiceAccount, name: quorum-vip-operator, namespace: quorum-vip}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: quorum-vip-operator, namespace: quorum-vip}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch]
- apiGroups: [apps]
  resources: [daemonsets]
  verbs: [list]
- apiGroups: [""]
  resources: [events]
  verbs: [list]
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [quorum-vip]
  verbs: [get]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [quorum-vip-cluster]
  verbs: [get, patch]
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [quorum-vip-cluster, quorum-vip-agent-tls, quorum-vip-operator-tls]
  verbs: [get, update]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [quorum-vip-operator]
  verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: quorum-vip-operator, namespace: quorum-vip}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorum-vip-operator}
subjects: [{kind: ServiceAccount, name: quorum-vip-operator, namespace: quorum-vip}]
---
# Static Pods of a control plane are agents too.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: quorum-vip-operator, namespace: kube-system}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [quorum-vip-control-plane]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: quorum-vip-operator, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorum-vip-operator}
subjects: [{kind: ServiceAccount, name: quorum-vip-operator, namespace: quorum-vip}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: quorum-vip-reader}
rules:
  - {apiGroups: [quorumvip.io], resources: [virtualips, virtualippools], verbs: [get, list, watch]}
