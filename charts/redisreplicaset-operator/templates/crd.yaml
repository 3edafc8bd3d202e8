{{- /* A template, not crds/: Helm installs what is there once and never upgrades it. The files are those of the repository's
crds/, byte for byte; a line is put in, because reading them as YAML and writing them again would round their numbers. */}}
{{- if .Values.crds.install }}
{{- range list "redisreplicasets" "redisreplicasetbackups" }}
{{- $crd := $.Files.Get (printf "files/%s.redisreplicaset.io.yaml" .) }}
{{- if $.Values.crds.keep }}
{{- $crd = $crd | replace "\nmetadata:\n" "\nmetadata:\n  annotations:\n    helm.sh/resource-policy: keep\n" }}
{{- end }}
---
{{ $crd }}
{{- end }}
{{- end }}
