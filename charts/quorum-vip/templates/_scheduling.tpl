{{/* "true" if .object has all of .labels. */}}
{{- define "quorum-vip.hasLabels" -}}
{{- $own := .object.metadata.labels | default dict -}}
{{- $all := true -}}
{{- range $key, $value := .labels -}}
{{- $all = and $all (hasKey $own $key) (eq (get $own $key) (toString $value)) -}}
{{- end -}}
{{- $all -}}
{{- end -}}

{{/* "true" if the map .of meets the NodeSelectorRequirement .requirement. */}}
{{- define "quorum-vip.meets" -}}
{{- $present := hasKey .of .requirement.key -}}
{{- $value := get .of .requirement.key -}}
{{- $values := .requirement.values | default list -}}
{{- $in := and $present (has $value $values) -}}
{{- get (dict
      "In" $in
      "NotIn" (not $in)
      "Exists" $present
      "DoesNotExist" (not $present)
      "Gt" (and $present (gt (int $value) (int (first $values))))
      "Lt" (and $present (lt (int $value) (int (first $values))))) .requirement.operator -}}
{{- end -}}

{{/* "true" if the DaemonSet controller keeps a running agent on .node with the values .agent. */}}
{{- define "quorum-vip.runsAgent" -}}
{{- $node := .node -}}
{{- $runs := eq "true" (include "quorum-vip.hasLabels" (dict "object" $node "labels" .agent.nodeSelector)) -}}
{{- with dig "nodeAffinity" "requiredDuringSchedulingIgnoredDuringExecution" "nodeSelectorTerms" list (.agent.affinity | default dict) -}}
{{- $any := false -}}
{{- range $term := . -}}
{{- $all := not (empty $term) -}}
{{- range $term.matchExpressions -}}
{{- $all = and $all (eq "true" (include "quorum-vip.meets" (dict "requirement" . "of" ($node.metadata.labels | default dict)))) -}}
{{- end -}}
{{- range $term.matchFields -}}
{{- $all = and $all (eq "true" (include "quorum-vip.meets" (dict "requirement" . "of" (dict "metadata.name" $node.metadata.name)))) -}}
{{- end -}}
{{- $any = or $any $all -}}
{{- end -}}
{{- $runs = and $runs $any -}}
{{- end -}}
{{- range $taint := dig "spec" "taints" list $node -}}
{{- /* Only NoExecute evicts, and every DaemonSet tolerates these two. */ -}}
{{- if and (eq $taint.effect "NoExecute") (not (has $taint.key (list "node.kubernetes.io/not-ready" "node.kubernetes.io/unreachable"))) -}}
{{- $tolerated := false -}}
{{- range $.agent.tolerations -}}
{{- $tolerated = or $tolerated (and
      (has (get . "effect") (list "" "NoExecute"))
      (has (get . "key") (list "" $taint.key))
      (or (eq (get . "operator") "Exists") (eq (get . "value") (get $taint "value")))) -}}
{{- end -}}
{{- $runs = and $runs $tolerated -}}
{{- end -}}
{{- end -}}
{{- $runs -}}
{{- end -}}

{{/* agent.affinity, without the nodes that the operator has labelled because their agent is a static Pod. */}}
{{- define "quorum-vip.agentAffinity" -}}
{{- $affinity := deepCopy (.Values.agent.affinity | default dict) -}}
{{- $free := dict "key" "quorumvip.io/static-pod" "operator" "DoesNotExist" -}}
{{- $terms := list -}}
{{- range $term := dig "nodeAffinity" "requiredDuringSchedulingIgnoredDuringExecution" "nodeSelectorTerms" (list (dict)) $affinity -}}
{{- $terms = append $terms (set $term "matchExpressions" (append ($term.matchExpressions | default list) $free)) -}}
{{- end -}}
{{- $required := dict "requiredDuringSchedulingIgnoredDuringExecution" (dict "nodeSelectorTerms" $terms) -}}
{{- toYaml (mergeOverwrite $affinity (dict "nodeAffinity" $required)) -}}
{{- end -}}

{{/* operator.tolerations. On the host network, the operator must also run on nodes whose Pod network waits for a virtual IP. */}}
{{- define "quorum-vip.operatorTolerations" -}}
{{- $keys := list -}}
{{- if .Values.operator.hostNetwork -}}
{{- $keys = list "node.kubernetes.io/not-ready" "node.kubernetes.io/network-unavailable" "node.cloudprovider.kubernetes.io/uninitialized" "node.cilium.io/agent-not-ready" -}}
{{- end -}}
{{- $tolerations := list -}}
{{- range $keys -}}
{{- $tolerations = append $tolerations (dict "key" . "operator" "Exists") -}}
{{- end -}}
{{- range .Values.operator.tolerations -}}
{{- if not (has (get . "key") $keys) -}}
{{- $tolerations = append $tolerations . -}}
{{- end -}}
{{- end -}}
{{- with $tolerations -}}
{{- toYaml . -}}
{{- end -}}
{{- end -}}
