{{- /* Refuses an upgrade that takes the agent off half of the voters or more. The DaemonSet controller deletes all such Pods at once and restarts one
of the others at the same time, so the quorum could be lost for good. If those voters are drained, the result is "true": the other agents
must keep running to receive the votes. Without a cluster, lookup finds nothing. */}}
{{- define "quorum-vip.upgradeMovesVotes" }}
{{- if and .Release.IsUpgrade (not .Values.agent.allowRemovingVoters) }}
{{- $namespace := .Release.Namespace }}
{{- $selector := include "quorum-vip.selectorLabels" (dict "root" . "component" "agent") | fromYaml }}
{{- $running := list }}
{{- range $pod := (lookup "v1" "Pod" $namespace "").items }}
{{- if eq "true" (include "quorum-vip.hasLabels" (dict "object" $pod "labels" $selector)) }}
{{- $running = append $running $pod.spec.nodeName }}
{{- end }}
{{- end }}
{{- $staying := list }}
{{- $leaving := list }}
{{- if $running }}
{{- range $node := (lookup "v1" "Node" "" "").items }}
{{- if has $node.metadata.name $running }}
{{- if eq "true" (include "quorum-vip.runsAgent" (dict "node" $node "agent" $.Values.agent)) }}
{{- $staying = append $staying $node.metadata.name }}
{{- else }}
{{- $leaving = append $leaving $node.metadata.name }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Published by the operator while there is a quorum. Without it, any agent may be a voter. */}}
{{- $roster := dig "data" dict (lookup "v1" "ConfigMap" $namespace "quorum-vip-cluster") }}
{{- $voters := splitList "," (get $roster "voters") | compact }}
{{- $drained := splitList "," (get $roster "drained") }}
{{- $lost := 0 }}
{{- $undrained := 0 }}
{{- range $leaving }}
{{- if has . $voters }}
{{- $lost = add1 $lost }}
{{- if not (has . $drained) }}
{{- $undrained = add1 $undrained }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Drained voters give up their votes when they stop, if another voter stays. */}}
{{- $handOver := and (eq $undrained 0) (lt $lost (len $voters)) }}
{{- $losesQuorum := ge (mul 2 $lost) (len $voters) }}
{{- if and $leaving (or (and $losesQuorum (not $handOver)) (get $roster "votersChanging")) }}
{{- $nodes := join " " $leaving }}
{{- $lines := list (printf "this upgrade would stop the agents on %s at once, and could lose the quorum (voters: %s). Nothing was changed. To upgrade safely, follow these steps:" (join ", " $leaving) (join ", " $voters | default "unknown")) }}
{{- if not $voters }}
{{- $lines = append $lines "- First upgrade without this change, and wait until the agents have a quorum." }}
{{- end }}
{{- if not $staying }}
{{- $lines = append $lines "- No agent would stay. First upgrade with values that select both the old and the new nodes." }}
{{- end }}
{{- $lines = append $lines (printf "- kubectl annotate --overwrite node %s quorumvip.io/drain=always" $nodes) }}
{{- $lines = append $lines "- Repeat this upgrade. The upgrade is refused until the agents on these nodes are drained, which takes a few seconds." }}
{{- $lines = append $lines (printf "- When these agents have stopped: kubectl annotate node %s quorumvip.io/drain-" $nodes) }}
{{- $lines = append $lines "To skip this check: --set agent.allowRemovingVoters=true" }}
{{- fail (join "\n" $lines) }}
{{- end }}
{{- if and $leaving $losesQuorum }}true{{ end }}
{{- end }}
{{- end }}
