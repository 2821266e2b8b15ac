---
# kubectl delete removes the operator at once, so nothing would finalize the VirtualIPs or correct their status. This policy refuses
# the uninstallation while one exists. It comes last, because no policy can prevent its own deletion.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorum-vip-uninstall
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: quorumvip.io/v1alpha1
    kind: VirtualIP
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchLabels:
        app.kubernetes.io/name: quorum-vip
    resourceRules:
      - apiGroups: ["", apiextensions.k8s.io, apps, rbac.authorization.k8s.io]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [namespaces, serviceaccounts, customresourcedefinitions, daemonsets, deployments, clusterroles, clusterrolebindings, roles, rolebindings]
        scope: "*"
  validations:
    - expression: "!('quorumvip.io/off-the-wire' in params.metadata.?finalizers.orValue([]))"
      messageExpression: >-
        'the VirtualIP ' + params.metadata.name + ' still exists. Delete the Services that use quorum-vip, run "kubectl delete
        virtualips --all", and then repeat this command. To keep quorum-vip instead, apply install.yaml again'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorum-vip-uninstall
spec:
  policyName: quorum-vip-uninstall
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
