{{- /* helm template leaves out the directory crds/. With a cluster, Helm installs it by itself, and the CRDs must not become part of
the release: an uninstall would delete them with all their resources. */}}
{{- if and .Values.renderCrds (not (.Capabilities.APIVersions.Has "quorumvip.io/v1alpha1")) (not (lookup "v1" "Namespace" "" "kube-system")) }}
{{- range $path, $file := .Files.Glob "crds/*" }}
---
{{ $.Files.Get $path }}
{{- end }}
{{- end }}
