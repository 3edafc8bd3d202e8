{{- /* The CRDs are templates because Helm never upgrades a chart's crds/. The files are exact copies of the repository's
crds/. They are edited as text, because a YAML round trip would round their numbers. */}}
{{- if .Values.crds.install }}
{{- range list "redisreplicasets" "redisreplicasetbackups" "redisshardedsets" }}
{{- $crd := $.Files.Get (printf "files/%s.redisreplicaset.io.yaml" .) }}
{{- if $.Values.crds.keep }}
{{- $crd = $crd | replace "\nmetadata:\n" "\nmetadata:\n  annotations:\n    helm.sh/resource-policy: keep\n" }}
{{- end }}
---
{{ $crd }}
{{- end }}
{{- end }}
