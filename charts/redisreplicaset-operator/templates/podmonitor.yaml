{{- if .Values.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "rrs.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "rrs.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: /metrics
      # The label "namespace" of a set's metrics is the set's, not the operator's.
      honorLabels: true
      interval: {{ .Values.podMonitor.interval }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "rrs.fullname" . }}-nodes
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  namespaceSelector:
    {{- with include "rrs.namespaces" . | fromJsonArray }}
    matchNames:
      {{- toYaml . | nindent 6 }}
    {{- else }}
    any: true
    {{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: redisreplicaset-operator
      app.kubernetes.io/component: data-node
  podTargetLabels:
    - redisreplicaset.io/set
    - redisreplicaset.io/node
  podMetricsEndpoints:
    - port: admin
      path: /metrics
      interval: {{ .Values.podMonitor.interval }}
{{- end }}
