apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "rrs.serviceAccount" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
# The operator's pod spec mounts the token explicitly.
automountServiceAccountToken: false
