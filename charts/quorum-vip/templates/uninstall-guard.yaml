{{- /* Refuses to delete the release's objects, its namespace and the CRDs while a VirtualIP needs the agents and the operator. The
value is missing after an upgrade with --reuse-values. */}}
{{- if ne (toString .Values.uninstallGuard) "false" }}
{{- $name := printf "%s-uninstall" (include "quorum-vip.fullname" .) }}
{{- $labels := include "quorum-vip.labels" (dict "root" . "component" "uninstall-guard") }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: quorumvip.io/v1alpha1
    kind: VirtualIP
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: ["", apiextensions.k8s.io, apps, rbac.authorization.k8s.io]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [namespaces, serviceaccounts, customresourcedefinitions, daemonsets, deployments, clusterroles, clusterrolebindings, roles, rolebindings]
        scope: "*"
  validations:
    - expression: "!('quorumvip.io/off-the-wire' in params.metadata.?finalizers.orValue([]))"
      messageExpression: >-
        'the VirtualIP ' + params.metadata.name + ' still exists. Delete or migrate the Services that use quorum-vip, run "kubectl
        delete virtualips --all", and then repeat this command. To keep quorum-vip after "kubectl delete -f", apply the file again'
      reason: Forbidden
{{- /* The CRDs have the chart's own name whatever nameOverride is. A namespace that Helm installs into has no label of ours. */}}
{{- $own := dict "key" "app.kubernetes.io/name" "values" (list "quorum-vip" (include "quorum-vip.name" .) | uniq) }}
{{- $namespace := dict "key" "kubernetes.io/metadata.name" "values" (list .Release.Namespace) }}
{{- range $suffix, $selector := dict "" $own "-namespace" $namespace }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}{{ $suffix }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
        - key: {{ $selector.key }}
          operator: In
          values: {{ toJson (get $selector "values") }}
        {{- /* No address needs the reader role, and a rollback to a chart without it must be able to delete it. */}}
        - key: app.kubernetes.io/component
          operator: NotIn
          values: [reader]
{{- end }}
{{- /* Helm continues after a refused deletion, so it would delete the policy and mark the release as uninstalling. But first of all it
deletes any object with the name of a pre-delete hook, and stops if that fails. So this hook has the name of the agents' Role. Without
a cluster it is left out, because other tools would see a duplicate. */}}
{{- if lookup "v1" "Namespace" "" "kube-system" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "quorum-vip.fullname" . }}-agent
  namespace: {{ .Release.Namespace }}
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}
{{- end }}
