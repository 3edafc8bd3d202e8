{{- if .Values.dashboard.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "rrs.fullname" . }}-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
    {{- with .Values.dashboard.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
data:
  redisreplicaset.json: |
    {{- .Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
