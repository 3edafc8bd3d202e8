{{- /* Like the CRDs it exists once per cluster, so it belongs to the release that installs them. */}}
{{- if and .Values.crds.install (ne (toString .Values.endpointSlicePolicy) "false") }}
{{- if .Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy" }}
{{ .Files.Get "files/endpointslice-policy.yaml" }}
{{- end }}
{{- end }}
