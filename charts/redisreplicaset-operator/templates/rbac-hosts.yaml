{{- if eq .Values.rbac.scope "cluster" }}
# Zones, cordons and taints of the hosts. An operator that is confined to namespaces works without.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "rrs.fullname" . }}-hosts
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "rrs.fullname" . }}-hosts
  labels:
    {{- include "rrs.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "rrs.fullname" . }}-hosts
subjects:
  - kind: ServiceAccount
    name: {{ include "rrs.serviceAccount" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
